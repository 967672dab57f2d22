module practice

go 1.27
