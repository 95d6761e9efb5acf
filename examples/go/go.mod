module labrpc

// The oldest version that a lab declares, so that trace.go uses no newer syntax.
go 1.15
