package document_test

import (
	"bytes"
	"image/color"
	"image/png"
	"strings"
	"testing"

	"github.com/boombuler/barcode/qr"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/document"
)

// TestQRCode compares the picture with the code, pixel by pixel.
func TestQRCode(t *testing.T) {
	t.Parallel()
	const text = "https://vote.example/v#0123-4567-89AB-CDEF"
	got, err := document.QRCode(text, 40)
	require.NoError(t, err)
	picture, err := png.Decode(bytes.NewReader(got.PNG))
	require.NoError(t, err)
	want, err := qr.Encode(text, qr.M, qr.Auto)
	require.NoError(t, err)
	side := picture.Bounds().Dx()
	require.Equal(t, 8*want.Bounds().Dx(), side)

	for y := range side {
		for x := range side {
			if color.GrayModel.Convert(want.At(x/8, y/8)) != color.GrayModel.Convert(picture.At(x, y)) {
				t.Fatalf("the pixel at %d,%d differs", x, y)
			}
		}
	}

	_, err = document.QRCode(strings.Repeat("secret", 700), 40)
	require.Error(t, err)
	require.NotContains(t, err.Error(), "secret")
}
