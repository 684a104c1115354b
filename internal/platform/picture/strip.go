package picture

import (
	"bytes"
	"compress/zlib"
	"encoding/binary"
	"hash/crc32"
	"image"
	"io"
)

// Markers of JPEG (ITU-T T.81, table B.1).
const (
	progressiveFrame = 0xc2
	firstRestart     = 0xd0
	lastRestart      = 0xd7
	endOfImage       = 0xd9
	startOfScan      = 0xda
	firstApplication = 0xe0 // this and all later segments hold no pixels
	adobe            = 0xee // its first 12 bytes name the colour transform
)

// stripJPEG copies a JPEG file without comments, trailing data and application segments, except Adobe's colour transform segment.
func stripJPEG(content []byte) ([]byte, error) {
	out, rest, scanned := append(make([]byte, 0, len(content)), content[:2]...), content[2:], false
	for len(rest) >= 2 && rest[0] == 0xff {
		marker := rest[1]
		switch {
		case marker == 0xff: // a fill byte
			rest = rest[1:]
			continue
		case marker == endOfImage && scanned:
			return append(out, rest[:2]...), nil
		case len(rest) < 4:
			return nil, ErrUnreadable
		}
		end := 2 + int(binary.BigEndian.Uint16(rest[2:]))
		if end < 4 || end > len(rest) {
			return nil, ErrUnreadable
		}
		if marker == startOfScan {
			end, scanned = end+scanLength(rest[end:]), true
		}
		if marker < firstApplication || marker == adobe && end == 4+12 {
			out = append(out, rest[:end]...)
		}
		rest = rest[end:]
	}
	return nil, ErrUnreadable
}

// scanLength returns the length of entropy-coded data: it ends at the first marker other than a restart.
func scanLength(data []byte) int {
	for i := 0; i+1 < len(data); i++ {
		if next := data[i+1]; data[i] == 0xff && next != 0 && (next < firstRestart || next > lastRestart) {
			return i
		}
	}
	return len(data)
}

// stripPNG copies the chunks of a PNG file that hold pixels. It verifies their checksums, and that the pixels inflate.
func stripPNG(content []byte, size image.Config) ([]byte, error) {
	const signature, framing = 8, 12 // length, type and checksum frame a chunk
	out, rest := append(make([]byte, 0, len(content)), content[:signature]...), content[signature:]
	var pixels []byte
	for len(rest) >= framing {
		end := framing + int64(binary.BigEndian.Uint32(rest))
		if end > int64(len(rest)) || crc32.ChecksumIEEE(rest[4:end-4]) != binary.BigEndian.Uint32(rest[end-4:]) {
			break
		}
		switch string(rest[4:8]) {
		case "IDAT":
			pixels = append(pixels, rest[8:end-4]...)
			fallthrough
		case "IHDR", "PLTE", "tRNS":
			out = append(out, rest[:end]...)
		case "IEND":
			if end != framing || !isValidPixelStream(pixels, size) {
				return nil, ErrUnreadable
			}
			return append(out, rest[:end]...), nil
		}
		rest = rest[end:]
	}
	return nil, ErrUnreadable
}

// isValidPixelStream reports whether data is one whole zlib stream that has between one bit and eight bytes for each pixel.
func isValidPixelStream(data []byte, size image.Config) bool {
	compressed := bytes.NewReader(data)
	r, err := zlib.NewReader(compressed)
	if err != nil {
		return false
	}
	width, height := int64(size.Width), int64(size.Height)
	most := (8*width + 2) * (height + 7) // each row of each pass starts with its filter
	n, err := io.Copy(io.Discard, io.LimitReader(r, most+1))
	return err == nil && n >= width*height/8 && n <= most && compressed.Len() == 0
}
