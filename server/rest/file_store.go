package rest

// FileStoreError marks a failure of the file store, whose network errors would otherwise be taken for the database's.
type FileStoreError struct{ Err error }

func (e FileStoreError) Error() string { return "file store: " + e.Err.Error() }

func (e FileStoreError) Unwrap() error { return e.Err }
