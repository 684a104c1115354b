module vote

go 1.26
