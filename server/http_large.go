package server

import (
	"context"
	"mime/multipart"

	"github.com/danielgtaylor/huma/v2"
)

// largeTable is the size in bytes from which an uploaded table waits for its turn: about 5,000 short rows.
const largeTable = 128 << 10

// isLargeTable reports whether form brings a large table to op. Every import of a table, and no other
// upload, takes answers.
func isLargeTable(op *huma.Operation, form *multipart.Form) bool {
	if form == nil || op.RequestBody.Content["multipart/form-data"].Schema.Properties["answers"] == nil {
		return false
	}
	files := form.File["file"]
	return len(files) > 0 && files[0].Size >= largeTable
}

// inTurn calls read when no other large table is being read, because each may need hundreds of megabytes. If ctx ends
// first, it returns its error.
func (s *Server) inTurn(ctx context.Context, read func()) error {
	select {
	case s.tableTurn <- struct{}{}:
	case <-ctx.Done():
		return ctx.Err()
	}
	defer func() { <-s.tableTurn }()

	if s.SaveMemory != nil {
		restore := s.SaveMemory()
		defer restore()
	}

	read()
	return nil
}
