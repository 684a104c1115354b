package picture

import (
	"bytes"
	"encoding/binary"
	"slices"
)

const (
	exifMark       = "Exif\x00\x00"
	orientationTag = 0x0112
	upright        = 1
)

// readOrientation returns the Exif orientation of a JPEG file, 1 to 8: how a viewer must turn its pixels. The default is 1, upright.
func readOrientation(content []byte) uint16 {
	_, tiff, _ := bytes.Cut(content, []byte(exifMark))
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
	for n, entry := order.Uint16(directory), directory[2:]; n > 0 && len(entry) >= entrySize; n, entry = n-1, entry[entrySize:] {
		if value := order.Uint16(entry[8:]); order.Uint16(entry) == orientationTag && value >= upright && value <= 8 {
			return value
		}
	}
	return upright
}

// withOrientation adds to a JPEG file without metadata an Exif segment that has only an orientation.
func withOrientation(content []byte, value uint16) []byte {
	if value == upright || len(content) < 2 {
		return content
	}
	const header = "\xff\xe1\x00\x22" + exifMark + "MM\x00*\x00\x00\x00\x08" // a segment of 34 bytes
	entry := []byte{0, 1, orientationTag >> 8, orientationTag & 0xff, 0, 3, 0, 0, 0, 1, 0, byte(value), 0, 0, 0, 0, 0, 0}
	return slices.Concat(content[:2], []byte(header), entry, content[2:])
}
