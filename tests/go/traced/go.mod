module traced

go 1.15
