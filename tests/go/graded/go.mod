module graded

go 1.19
