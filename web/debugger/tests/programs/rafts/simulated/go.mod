module example.com/simulated

go 1.24
