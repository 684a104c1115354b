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
	return binary.BigEndian.AppendUint32(append(binary.BigEndian.AppendUint32(nil, uint32(len(data))), body...), crc32.ChecksumIEEE(body))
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
	segment := func(marker byte) []byte { return append([]byte{0xff, marker, 0, byte(2 + len(secret))}, secret...) }
	end := len(plain) - 2
	return plain, slices.Concat(plain[:2], segment(0xe1), plain[2:end], segment(0xfe), plain[end:], []byte(secret))
}

func cleaned(t *testing.T, content []byte) (Clean, error) {
	t.Helper()
	p, err := Read(content)
	require.NoError(t, err)
	return p.Clean()
}

func TestSmallPicturesBecomeJPEG(t *testing.T) {
	t.Parallel()
	_, ofPNG := taggedPNG(t, image.NewRGBA64(image.Rect(0, 0, 40, 30)))
	_, ofJPEG := taggedJPEG(t, 40, 30)
	for _, content := range [][]byte{ofPNG, ofJPEG} {
		c, err := cleaned(t, content)
		require.NoError(t, err)
		require.NotContains(t, string(c.Content), secret)
		size, err := jpeg.DecodeConfig(bytes.NewReader(c.Content))
		require.NoError(t, err)
		require.Equal(t, []any{40, 30, "jpg", "image/jpeg"}, []any{size.Width, size.Height, c.Extension, c.MediaType})
		_, err = cleaned(t, content[:len(content)-40])
		require.ErrorIs(t, err, ErrUnreadable)
	}
	_, err := Read([]byte("GIF89a"))
	require.ErrorIs(t, err, ErrUnreadable)
}

func TestTheOrientationIsKept(t *testing.T) {
	t.Parallel()
	plain, _ := taggedJPEG(t, 40, 30)
	// Little-endian, with the camera's make before the orientation.
	exif := exifMark + "II*\x00\x08\x00\x00\x00\x02\x00" + "\x0f\x01\x02\x00\x04\x00\x00\x00ACME" + "\x12\x01\x03\x00\x01\x00\x00\x00\x06\x00\x00\x00" + secret
	c, err := cleaned(t, slices.Concat(plain[:2], []byte{0xff, 0xe1, 0, byte(2 + len(exif))}, []byte(exif), plain[2:]))
	require.NoError(t, err)
	require.EqualValues(t, 6, readOrientation(c.Content))
	require.NotContains(t, string(c.Content), "ACME")
	_, err = jpeg.Decode(bytes.NewReader(c.Content))
	require.NoError(t, err)
	stripped, err := stripJPEG(c.Content)
	require.NoError(t, err)
	require.Len(t, c.Content, len(stripped)+2+0x22)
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

func TestMemory(t *testing.T) {
	t.Parallel()
	baseline, _ := taggedJPEG(t, 16, 16)
	frame := bytes.Index(baseline, []byte{0xff, 0xc0})
	copy(baseline[frame+5:], []byte{16, 0, 16, 0}) // 4096 × 4096
	p, err := Read(baseline)
	require.NoError(t, err)
	require.LessOrEqual(t, p.Memory(), int64(maxDecoded))
	baseline[frame+1] = progressiveFrame
	require.Greater(t, p.Memory(), 15*p.Pixels())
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
		if err != nil || p.Memory() > 1<<30 {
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
