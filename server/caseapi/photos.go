package caseapi

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"strings"
)

// What a camera writes into a picture tells where and with whose device it was taken. It is overwritten in place, so
// the picture itself is not encoded again and the offsets in its container stay valid.

// exifStarts are the marks before Exif data, and the bytes between mark and data: in JPEG and HEIC, in
// PNG, and in WebP.
var exifStarts = []struct {
	mark string
	gap  int
}{{"Exif\x00\x00", 0}, {"eXIf", 0}, {"EXIF", 4}}

// eraseMetadata overwrites a picture's Exif and XMP data in place, except for its orientation. Other files
// stay as they are.
func eraseMetadata(mediaType string, content []byte) {
	if !strings.HasPrefix(mediaType, "image/") {
		return
	}

	budget := 2 * len(content)
	for _, start := range exifStarts {
		for rest, found := content, true; found && budget > 0; {
			if _, rest, found = bytes.Cut(rest, []byte(start.mark)); len(rest) >= start.gap+8 {
				exif{rest[start.gap:], &budget}.erase()
			}
		}
	}

	for rest := content; ; {
		_, packet, _ := bytes.Cut(rest, []byte("<x:xmpmeta"))
		inner, after, closed := bytes.Cut(packet, []byte("</x:xmpmeta>"))
		if !closed {
			break
		}
		for i := bytes.IndexByte(inner, '>') + 1; i < len(inner); i++ {
			inner[i] = ' '
		}
		rest = after
	}

	if mediaType == "image/png" && len(content) > 8 {
		renewChecksums(content[8:])
	}
}

// renewChecksums recomputes the checksums of the PNG chunks that hold metadata.
func renewChecksums(chunks []byte) {
	for len(chunks) >= 12 {
		end := 8 + int64(binary.BigEndian.Uint32(chunks))
		if end+4 > int64(len(chunks)) {
			return
		}
		if name := string(chunks[4:8]); name == "eXIf" || name == "iTXt" || name == "tEXt" {
			binary.BigEndian.PutUint32(chunks[end:], crc32.ChecksumIEEE(chunks[4:end]))
		}
		chunks = chunks[end+4:]
	}
}

// exif is the rest of a file from a TIFF header on. budget is how many bytes may still be erased: offsets can overlap.
type exif struct {
	data   []byte
	budget *int
}

// Exif tags.
const (
	tagOrientation     = 0x0112
	tagThumbnail       = 0x0201
	tagThumbnailLength = 0x0202
	tagExifDirectory   = 0x8769
	tagGPSDirectory    = 0x8825
)

const entrySize = 12

// valueSizes are the bytes of one value, by its TIFF type.
var valueSizes = map[uint16]int64{1: 1, 2: 1, 3: 2, 4: 4, 5: 8, 6: 1, 7: 1, 8: 2, 9: 4, 10: 8, 11: 4, 12: 8}

// erase overwrites the Exif data with zeros, except for the orientation. It does nothing without a TIFF header.
func (e exif) erase() {
	var order binary.ByteOrder
	switch string(e.data[:4]) {
	case "II*\x00":
		order = binary.LittleEndian
	case "MM\x00*":
		order = binary.BigEndian
	default:
		return
	}
	first := int64(order.Uint32(e.data[4:]))
	if orientation := e.eraseDirectory(order, first, 0); orientation != nil {
		order.PutUint16(e.data[first:], 1)
		copy(e.data[first+2:], orientation)
	}
}

// takeRange returns size bytes from offset at and deducts them from e.budget, or nil if they exceed the budget or
// the data's bounds.
func (e exif) takeRange(at, size int64) []byte {
	if at < 8 || at+size > int64(len(e.data)) || size > int64(*e.budget) {
		return nil
	}
	*e.budget -= int(size)
	return e.data[at : at+size]
}

// eraseDirectory erases a directory with its values and the directories that it points to. It returns its
// orientation entry, if any.
func (e exif) eraseDirectory(order binary.ByteOrder, at int64, depth int) (orientation []byte) {
	head := e.takeRange(at, 2)
	if head == nil || depth > 2 {
		return nil
	}

	table := e.takeRange(at+2, int64(order.Uint16(head))*entrySize+4)
	if table == nil {
		return nil
	}
	entries := bytes.Clone(table)
	clear(head)
	clear(table)

	var thumbnail int64
	for ; len(entries) > 4; entries = entries[entrySize:] {
		value := int64(order.Uint32(entries[8:]))
		size := valueSizes[order.Uint16(entries[2:])] * int64(order.Uint32(entries[4:]))
		switch tag := order.Uint16(entries); {
		case tag == tagOrientation:
			orientation = entries[:entrySize]
		case tag == tagExifDirectory || tag == tagGPSDirectory:
			e.eraseDirectory(order, value, depth+1)
		case tag == tagThumbnail:
			thumbnail = value
		case tag == tagThumbnailLength:
			clear(e.takeRange(thumbnail, value))
		case size > 4:
			clear(e.takeRange(value, size))
		}
	}

	e.eraseDirectory(order, int64(order.Uint32(entries)), depth+1)
	return orientation
}
