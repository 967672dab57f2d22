module example.edu/guards

go 1.22
