package api

import (
	"bytes"
	"image"
	"image/color"
	"regexp"
	"strconv"
	"testing"

	"github.com/boombuler/barcode/qr"
	"github.com/stretchr/testify/require"
)

// TestQR draws the path again and compares it with the code, module by module.
func TestQR(t *testing.T) {
	t.Parallel()
	const text = "https://vote.example/v#0123-4567-89AB-CDEF"
	got, err := qrOf(text)
	require.NoError(t, err)
	want, err := qr.Encode(text, qr.M, qr.Auto)
	require.NoError(t, err)
	drawn := image.NewGray(image.Rect(0, 0, got.Size, got.Size))
	for _, m := range regexp.MustCompile(`M(\d+) (\d+)h(\d+)v1h-(\d+)z`).FindAllStringSubmatch(got.Path, -1) {
		x, y, length := atoi(t, m[1]), atoi(t, m[2]), atoi(t, m[3])
		require.Equal(t, m[3], m[4])
		for i := range length {
			drawn.SetGray(x+i, y, color.Gray{Y: 255})
		}
	}
	size := want.Bounds().Dx()
	require.Equal(t, size+2*quietZone, got.Size)
	for y := range got.Size {
		for x := range got.Size {
			inside := image.Pt(x-quietZone, y-quietZone).In(want.Bounds())
			require.Equal(t, inside && dark(want.At(x-quietZone, y-quietZone)), drawn.GrayAt(x, y).Y == 255, "%d,%d", x, y)
		}
	}
	_, err = qrOf(string(bytes.Repeat([]byte("x"), 4000)))
	require.Error(t, err)
}

func atoi(t *testing.T, s string) int {
	t.Helper()
	n, err := strconv.Atoi(s)
	require.NoError(t, err)
	return n
}
