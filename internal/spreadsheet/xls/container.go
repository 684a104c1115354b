package xls

import (
	"bytes"
	"io"
	"math"
	"slices"
	"strings"

	"github.com/richardlehane/mscfb"
)

const compoundSignature = "\xd0\xcf\x11\xe0"

// bareStarts are the first bytes of a workbook without a container, as export scripts write it: a BOF
// record of BIFF2 to BIFF8.
var bareStarts = []string{
	"\x09\x08\x08\x00", "\x09\x08\x10\x00", "\x09\x08\x06\x00", "\x09\x04\x06\x00", "\x09\x02\x06\x00",
	"\x09\x00\x04\x00",
}

// Detect reports whether a file is for Open: a compound file ([MS-CFB]), or BIFF records without one.
func Detect(content []byte) bool {
	start := string(content[:min(len(content), 4)])
	return start == compoundSignature || slices.Contains(bareStarts, start)
}

// maxDirectoryBytes limits what mscfb may read to open a file, which allows about 2,000 streams. Its memory grows with
// the square of their number if they are nested.
const maxDirectoryBytes = 256 << 10

// limitedReader fails once it has returned more than left bytes.
type limitedReader struct {
	content *bytes.Reader
	left    int
}

// ReadAt implements io.ReaderAt.
func (r *limitedReader) ReadAt(p []byte, offset int64) (int, error) {
	r.left -= len(p)
	if r.left < 0 {
		return 0, ErrDamaged
	}
	return r.content.ReadAt(p, offset)
}

// readWorkbookStream returns the stream of a file that holds the workbook's records.
func readWorkbookStream(content []byte) ([]byte, error) {
	if !bytes.HasPrefix(content, []byte(compoundSignature)) {
		return content, nil
	}

	from := &limitedReader{content: bytes.NewReader(content), left: maxDirectoryBytes}
	file, err := mscfb.New(from)
	if err != nil {
		return nil, ErrDamaged
	}

	from.left = math.MaxInt
	streams := map[string]*mscfb.File{}
	for _, stream := range file.File {
		if len(stream.Path) == 0 { // a deeper one belongs to an embedded object
			streams[strings.ToLower(stream.Name)] = stream
		}
	}

	switch {
	case streams["workbook"] != nil:
		return readStream(streams["workbook"], len(content))
	case streams["encryptedpackage"] != nil: // an .xlsx with a password ([MS-OFFCRYPTO] 2.3.4.4)
		return nil, ErrEncrypted
	case streams["book"] != nil: // Excel 5 and 95; some scripts write BIFF8 under this name
		return readStream(streams["book"], len(content))
	}

	return nil, ErrNoWorkbook
}

// readStream reads a whole stream, which cannot be longer than its file.
func readStream(stream *mscfb.File, fileSize int) ([]byte, error) {
	if stream.Size > int64(fileSize) {
		return nil, ErrDamaged
	}
	data := make([]byte, stream.Size)
	// The time of one Read in mscfb grows with the square of its length.
	for chunk := range slices.Chunk(data, 16<<10) {
		if _, err := io.ReadFull(stream, chunk); err != nil {
			return nil, ErrDamaged
		}
	}
	return data, nil
}
