module prepare

go 1.27
