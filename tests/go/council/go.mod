module council

go 1.15
