module prepare

go 1.15
