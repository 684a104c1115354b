module slips

go 1.26
