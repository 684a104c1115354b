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
	baselineFrame      = 0xc0
	extendedFrame      = 0xc1
	progressiveFrame   = 0xc2
	huffmanTables      = 0xc4
	firstRestart       = 0xd0
	lastRestart        = 0xd7
	endOfImage         = 0xd9
	startOfScan        = 0xda
	quantizationTables = 0xdb
	restartInterval    = 0xdd
	exifSegment        = 0xe1
	adobeSegment       = 0xee
)

// adobeLength is how many bytes of Adobe's segment name the colour transform.
const adobeLength = 12

// stripJPEG copies the segments of a JPEG file that hold pixels, its colour transform and its orientation.
func stripJPEG(content []byte) ([]byte, error) {
	out := append(make([]byte, 0, len(content)), content[:2]...)
	rest := content[2:]
	var hasScan, hasExif bool
	for {
		rest = rest[scanLength(rest):] // viewers too skip stray bytes between segments
		if hasScan && bytes.HasPrefix(rest, []byte{0xff, endOfImage}) {
			return append(out, rest[:2]...), nil
		}
		if len(rest) < 4 {
			return nil, ErrUnreadable
		}

		end := 2 + int(binary.BigEndian.Uint16(rest[2:]))
		if end < 4 || end > len(rest) {
			return nil, ErrUnreadable
		}

		data := rest[4:end]
		switch rest[1] {
		case startOfScan:
			hasScan = true
			end += scanLength(rest[end:])
			out = append(out, rest[:end]...)
		case baselineFrame, extendedFrame, progressiveFrame, huffmanTables, quantizationTables, restartInterval:
			out = append(out, rest[:end]...)
		case exifSegment:
			if tiff, isExif := bytes.CutPrefix(data, []byte(exifMark)); isExif && !hasExif {
				hasExif = true
				out = append(out, orientationSegment(tiff)...)
			}
		case adobeSegment:
			if len(data) >= adobeLength && bytes.HasPrefix(data, []byte("Adobe")) {
				out = append(out, encodeSegment(adobeSegment, data[:adobeLength])...)
			}
		}

		rest = rest[end:]
	}
}

func encodeSegment(marker byte, data []byte) []byte {
	head := binary.BigEndian.AppendUint16([]byte{0xff, marker}, uint16(2+len(data)))
	return append(head, data...)
}

// scanLength returns the length of entropy-coded data: it ends at the first marker other than a restart.
func scanLength(data []byte) int {
	for i := 0; i+1 < len(data); i++ {
		if data[i] != 0xff {
			continue
		}
		next := data[i+1]
		isRestart := next >= firstRestart && next <= lastRestart
		if next != 0 && next != 0xff && !isRestart {
			return i
		}
	}
	return len(data)
}

// stripPNG copies the chunks of a PNG file that hold pixels, and its orientation. It verifies their checksums, and that
// the pixels inflate.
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
		case exifChunk:
			out = append(out, orientationChunk(rest[8:end-4])...)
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

// isValidPixelStream reports whether data is one whole zlib stream that has between one bit and eight
// bytes for each pixel.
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
