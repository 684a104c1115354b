package document

import (
	"bytes"
	"fmt"
	"image"
	"image/color"
	"image/png"

	"github.com/boombuler/barcode/qr"
)

// QRCode draws a text as a square picture, without the white margin that the page must leave around it. The error
// correction is medium, because paper gets folded.
func QRCode(text string, millimetres int) (Image, error) {
	const pixels = 8 // the side of a module, which is one byte in a row of the PNG file
	code, err := qr.Encode(text, qr.M, qr.Auto)
	if err != nil {
		// err may quote the text, which can be a secret
		return Image{}, fmt.Errorf("draw a QR code of %d bytes: too long", len(text))
	}

	side := code.Bounds().Dx() * pixels
	picture := image.NewPaletted(image.Rect(0, 0, side, side), color.Palette{color.White, color.Black})
	for y := range side {
		for x := 0; x < side; x += pixels {
			if code.At(x/pixels, y/pixels) == color.Black {
				copy(picture.Pix[picture.PixOffset(x, y):], bytes.Repeat([]byte{1}, pixels))
			}
		}
	}

	var file bytes.Buffer
	err = png.Encode(&file, picture)
	return Image{PNG: file.Bytes(), Width: millimetres, Height: millimetres}, err
}
