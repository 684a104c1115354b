package picture

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"image"
	"image/jpeg"
	"image/png"
	"runtime"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

const secret = "GPS 31.2304N"

func chunk(kind, data string) []byte {
	body := []byte(kind + data)
	return binary.BigEndian.AppendUint32(append(binary.BigEndian.AppendUint32(nil, uint32(len(data))), body...),
		crc32.ChecksumIEEE(body))
}

// taggedPNG returns a file without metadata, and the same with a text chunk and a trailer.
func taggedPNG(t require.TestingT, m image.Image) (plain, tagged []byte) {
	var b bytes.Buffer
	require.NoError(t, (&png.Encoder{CompressionLevel: png.BestSpeed}).Encode(&b, m))
	plain = b.Bytes()
	return plain, slices.Concat(plain[:33], chunk("tEXt", secret), plain[33:], []byte(secret))
}

// taggedJPEG returns a file without metadata, and the same with Exif data, a comment and a trailer.
func taggedJPEG(t require.TestingT, width, height int) (plain, tagged []byte) {
	m := image.NewYCbCr(image.Rect(0, 0, width, height), image.YCbCrSubsampleRatio420)
	for i := range m.Y {
		m.Y[i] = uint8(i * i / 7)
	}
	var b bytes.Buffer
	require.NoError(t, jpeg.Encode(&b, m, nil))
	plain = b.Bytes()
	end := len(plain) - 2
	return plain, slices.Concat(plain[:2], segment(0xe1, secret), plain[2:end], segment(0xfe, secret), plain[end:],
		[]byte(secret))
}

func cleaned(t *testing.T, content []byte) (Clean, error) {
	t.Helper()
	p, err := Read(content)
	require.NoError(t, err)
	return p.Clean()
}

func TestPicturesKeepTheirFormatAndTheirPixels(t *testing.T) {
	t.Parallel()
	plainPNG, ofPNG := taggedPNG(t, image.NewRGBA64(image.Rect(0, 0, 40, 30)))
	c, err := cleaned(t, ofPNG)
	require.NoError(t, err)
	require.Equal(t, Clean{plainPNG, "png", "image/png"}, c)
	plainJPEG, ofJPEG := taggedJPEG(t, 40, 30)
	c, err = cleaned(t, ofJPEG)
	require.NoError(t, err)
	require.Equal(t, Clean{plainJPEG, "jpg", "image/jpeg"}, c)
	_, err = Read([]byte("GIF89a"))
	require.ErrorIs(t, err, ErrUnreadable)
}

func segment(marker byte, data string) []byte {
	return append([]byte{0xff, marker, 0, byte(2 + len(data))}, data...)
}

func TestOnlyWhatAViewerNeedsIsKept(t *testing.T) {
	t.Parallel()
	const (
		// Little-endian, with the camera's make before the orientation.
		camera = "II*\x00\x08\x00\x00\x00\x02\x00" + "\x0f\x01\x02\x00\x04\x00\x00\x00ACME" +
			"\x12\x01\x03\x00\x01\x00\x00\x00\x06\x00\x00\x00" + secret
		turned = "MM\x00*\x00\x00\x00\x08\x00\x01" + "\x01\x12\x00\x03\x00\x00\x00\x01\x00\x06\x00\x00" +
			"\x00\x00\x00\x00"
		transform = "Adobe\x00\x64\x00\x00\x00\x00\x01"
	)

	plainJPEG, _ := taggedJPEG(t, 40, 30)
	plainPNG, _ := taggedPNG(t, image.NewGray(image.Rect(0, 0, 40, 30)))
	inJPEG := func(parts ...[]byte) []byte {
		return slices.Concat(plainJPEG[:2], slices.Concat(parts...), plainJPEG[2:])
	}

	inPNG := func(part []byte) []byte { return slices.Concat(plainPNG[:33], part, plainPNG[33:]) }
	ofCamera := segment(0xe1, exifMark+camera)
	for name, c := range map[string]struct{ sent, want []byte }{
		"a turned JPEG":             {inJPEG(segment(0xe1, secret), ofCamera), inJPEG(segment(0xe1, exifMark+turned))},
		"a turned PNG":              {inPNG(chunk("eXIf", camera)), inPNG(chunk("eXIf", turned))},
		"an appended picture":       {slices.Concat(plainJPEG, inJPEG(ofCamera)), plainJPEG},
		"bytes between segments":    {inJPEG(segment(0xfe, ""), []byte(secret+"\xff\x00\xff")), plainJPEG},
		"a long colour transform":   {inJPEG(segment(0xee, transform+secret)), inJPEG(segment(0xee, transform))},
		"another use of its marker": {inJPEG(segment(0xee, secret)), plainJPEG},
	} {
		got, err := cleaned(t, c.sent)
		require.NoError(t, err, name)
		require.Equal(t, c.want, got.Content, name)
		_, _, err = image.Decode(bytes.NewReader(got.Content))
		require.NoError(t, err, name)
	}
}

func TestAScanIncludesItsRestartsAndTheirFillBytes(t *testing.T) {
	t.Parallel()
	const scan = "a\xff\x00b\xff\xd0c\xff\xff\xd1d"
	require.Equal(t, len(scan), scanLength([]byte(scan+"\xff\xd9")))
}

func TestALargePictureIsNotDecoded(t *testing.T) { // alone: it counts the allocations of the process
	plain, tagged := taggedPNG(t, image.NewGray16(image.Rect(0, 0, 3000, 3000)))
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	c, err := cleaned(t, tagged)
	runtime.ReadMemStats(&after)
	require.NoError(t, err)
	require.Equal(t, Clean{plain, "png", "image/png"}, c)
	require.Less(t, after.TotalAlloc-before.TotalAlloc, uint64(4<<20), "its pixels are 18 MB")
}

func TestStripKeepsThePixelsAndRefusesDamage(t *testing.T) {
	t.Parallel()
	size := image.Config{Width: 64, Height: 48}
	plainPNG, ofPNG := taggedPNG(t, image.NewNRGBA(image.Rect(0, 0, size.Width, size.Height)))
	plainJPEG, ofJPEG := taggedJPEG(t, size.Width, size.Height)
	asPNG := func(content []byte) ([]byte, error) { return stripPNG(content, size) }
	for _, c := range []struct {
		strip         func([]byte) ([]byte, error)
		plain, tagged []byte
	}{{asPNG, plainPNG, ofPNG}, {stripJPEG, plainJPEG, ofJPEG}} {
		got, err := c.strip(c.tagged)
		require.NoError(t, err)
		require.Equal(t, c.plain, got)
		for end := 8; end < len(c.plain); end++ {
			_, err := c.strip(c.plain[:end])
			require.ErrorIs(t, err, ErrUnreadable, "cut at %d", end)
		}
	}

	end := len(plainPNG) - 12
	for name, damaged := range map[string][]byte{
		"checksum":           slices.Concat(plainPNG[:end-1], []byte{^plainPNG[end-1]}, plainPNG[end:]),
		"no pixels":          slices.Concat(plainPNG[:33], plainPNG[end:]),
		"data after the end": slices.Concat(plainPNG[:end], chunk("IDAT", secret), plainPNG[end:]),
		"data in IEND":       slices.Concat(plainPNG[:end], chunk("IEND", secret)),
	} {
		_, err := asPNG(damaged)
		require.ErrorIs(t, err, ErrUnreadable, name)
	}

	for _, other := range []image.Config{{Width: 2, Height: 2}, {Width: 4000, Height: 4000}} {
		_, err := stripPNG(plainPNG, other)
		require.ErrorIs(t, err, ErrUnreadable, "too many or too few pixels")
	}
}

func FuzzStrip(f *testing.F) {
	_, ofPNG := taggedPNG(f, image.NewGray(image.Rect(0, 0, 4, 4)))
	_, ofJPEG := taggedJPEG(f, 8, 8)
	f.Add(ofPNG)
	f.Add(ofJPEG)

	f.Fuzz(func(t *testing.T, content []byte) {
		require.LessOrEqual(t, readOrientation(content), uint16(8))
		p, err := Read(content)
		if err != nil || p.Pixels() > 1<<26 {
			return
		}
		strip := stripJPEG
		if p.format == "png" {
			strip = func(content []byte) ([]byte, error) { return stripPNG(content, p.config) }
		}
		if once, err := strip(content); err == nil {
			twice, err := strip(once)
			require.NoError(t, err)
			require.Equal(t, once, twice)
		}
	})
}
