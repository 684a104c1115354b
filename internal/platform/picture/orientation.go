package picture

import (
	"encoding/binary"
	"hash/crc32"
	"slices"
)

const (
	exifMark       = "Exif\x00\x00"
	exifChunk      = "eXIf"
	orientationTag = 0x0112
	upright        = 1
)

// readOrientation returns the orientation in Exif data, 1 to 8: how a viewer must turn the pixels. The
// default is 1, upright.
func readOrientation(tiff []byte) uint16 {
	if len(tiff) < 8 {
		return upright
	}

	var order binary.ByteOrder = binary.BigEndian
	if tiff[0] == 'I' {
		order = binary.LittleEndian
	}
	directory := tiff[min(int64(order.Uint32(tiff[4:])), int64(len(tiff))):]
	if len(directory) < 2 {
		return upright
	}

	const entrySize = 12
	for n, entry := order.Uint16(directory),
		directory[2:]; n > 0 && len(entry) >= entrySize; n, entry = n-1, entry[entrySize:] {
		if value := order.Uint16(entry[8:]); order.Uint16(entry) == orientationTag && value >= upright && value <= 8 {
			return value
		}
	}

	return upright
}

// encodeOrientation returns Exif data that has only an orientation.
func encodeOrientation(value uint16) []byte {
	const header = "MM\x00*\x00\x00\x00\x08"
	directory := []byte{
		0,
		1,
		orientationTag >> 8,
		orientationTag & 0xff,
		0,
		3,
		0,
		0,
		0,
		1,
		0,
		byte(value),
		0,
		0,
		0,
		0,
		0,
		0,
	}
	return append([]byte(header), directory...)
}

// orientationSegment returns a JPEG segment with only the orientation of some Exif data, or nil for an upright picture.
func orientationSegment(tiff []byte) []byte {
	value := readOrientation(tiff)
	if value == upright {
		return nil
	}
	return encodeSegment(exifSegment, slices.Concat([]byte(exifMark), encodeOrientation(value)))
}

// orientationChunk is orientationSegment for PNG.
func orientationChunk(tiff []byte) []byte {
	value := readOrientation(tiff)
	if value == upright {
		return nil
	}
	data := encodeOrientation(value)
	out := binary.BigEndian.AppendUint32(nil, uint32(len(data)))
	out = slices.Concat(out, []byte(exifChunk), data)
	return binary.BigEndian.AppendUint32(out, crc32.ChecksumIEEE(out[4:]))
}
