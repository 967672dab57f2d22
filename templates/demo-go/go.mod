module practice

go 1.19
