package caseapi

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"image"
	"image/jpeg"
	"image/png"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

const (
	turned = "\x01\x12\x00\x03\x00\x00\x00\x01\x00\x06\x00\x00"
	// cameraExif has a make, an orientation and a latitude.
	cameraExif = "MM\x00*\x00\x00\x00\x08" + "\x00\x03" + "\x01\x0f\x00\x02\x00\x00\x00\x06\x00\x00\x00\x32" + turned +
		"\x88\x25\x00\x04\x00\x00\x00\x01\x00\x00\x00\x38" + "\x00\x00\x00\x00" + "SECRET" + "\x00\x01" +
		"\x00\x02\x00\x05\x00\x00\x00\x01\x00\x00\x00\x4a" + "\x00\x00\x00\x00" + "SECRET39"
	cameraXMP = `<x:xmpmeta xmlns:x="adobe:ns:meta/"><gps>SECRET</gps></x:xmpmeta>`
)

func TestAPhotoLosesItsMetadataAndStaysUpright(t *testing.T) {
	t.Parallel()
	var asJPEG, asPNG bytes.Buffer
	picture := image.NewGray(image.Rect(0, 0, 4, 2))
	require.NoError(t, jpeg.Encode(&asJPEG, picture, nil))
	require.NoError(t, png.Encode(&asPNG, picture))
	segment := func(data string) []byte {
		return append(binary.BigEndian.AppendUint16([]byte{0xff, 0xe1}, uint16(len(data)+2)), data...)
	}

	chunk := append(binary.BigEndian.AppendUint32(nil, uint32(len(cameraExif))), "eXIf"+cameraExif...)
	chunk = binary.BigEndian.AppendUint32(chunk, crc32.ChecksumIEEE(chunk[4:]))
	for kind, content := range map[string][]byte{
		"image/jpeg": slices.Insert(asJPEG.Bytes(), 2,
			slices.Concat(segment("Exif\x00\x00"+cameraExif), segment(cameraXMP))...),
		"image/png":  slices.Insert(asPNG.Bytes(), 33, chunk...),
		"image/webp": []byte("RIFF....WEBPEXIF...." + cameraExif),
		"image/heic": []byte("....ftypheic....mdat\x00\x00\x00\x06Exif\x00\x00" + cameraExif),
	} {
		for end := range content {
			eraseMetadata(kind, bytes.Clone(content[:end])) // a truncated file
		}
		eraseMetadata("application/pdf", content)
		require.Contains(t, string(content), "SECRET")
		eraseMetadata(kind, content)
		require.NotContains(t, string(content), "SECRET", kind)
		require.Contains(t, string(content), "MM\x00*\x00\x00\x00\x08\x00\x01"+turned+"\x00\x00\x00\x00", kind)
		if kind == "image/jpeg" || kind == "image/png" {
			_, _, err := image.Decode(bytes.NewReader(content))
			require.NoError(t, err, kind)
		}
	}
}
