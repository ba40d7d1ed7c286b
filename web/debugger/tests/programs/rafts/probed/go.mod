module probed

go 1.15
