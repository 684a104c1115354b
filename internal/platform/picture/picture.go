// Package picture checks JPEG and PNG pictures from untrusted sources and removes their metadata, in bounded memory.
package picture

import (
	"bytes"
	"errors"
	"image"
	"image/color"
	"image/jpeg"
	_ "image/png"
	"runtime"
)

// maxDecoded is the most memory that decoding a picture may take. A baseline JPEG of 16 million pixels fits.
const maxDecoded = 52 << 20

// ErrUnreadable is returned for a file that is not a whole JPEG or PNG picture.
var ErrUnreadable = errors.New("not a JPEG or PNG picture")

// Picture is a file whose header has been read.
type Picture struct {
	content []byte
	config  image.Config
	format  string
}

// Read parses the header of a JPEG or PNG file without decoding its pixels. It returns ErrUnreadable for any other content.
func Read(content []byte) (Picture, error) {
	config, format, err := image.DecodeConfig(bytes.NewReader(content))
	if err != nil || format != "jpeg" && format != "png" {
		return Picture{}, ErrUnreadable
	}
	return Picture{content, config, format}, nil
}

// Size returns the size of the file in bytes.
func (p Picture) Size() int { return len(p.content) }

// Pixels returns the number of pixels.
func (p Picture) Pixels() int64 { return int64(p.config.Width) * int64(p.config.Height) }

// Memory returns an upper bound of the bytes that decoding takes.
func (p Picture) Memory() int64 {
	if p.format == "png" {
		const depthAt, interlaceAt = 24, 28 // in IHDR, which comes first
		perPixel := int64(4)                // with a transparent colour, even grey becomes RGBA
		if p.content[depthAt] == 16 {
			perPixel *= 2
		}
		if p.content[interlaceAt] != 0 { // each pass is a picture of its own
			perPixel *= 2
		}
		return perPixel * p.Pixels()
	}
	components, converted := int64(3), int64(0)
	switch p.config.ColorModel {
	case color.GrayModel:
		components = 1
	case color.RGBAModel:
		converted = 4
	case color.CMYKModel:
		components, converted = 4, 4
	}
	if bytes.Contains(p.content, []byte{0xff, progressiveFrame}) { // four bytes for each coefficient are kept too
		components *= 5
	}
	// Planes are padded to whole blocks.
	return (components + converted) * int64(p.config.Width+32) * int64(p.config.Height+32)
}

// Clean is a picture without metadata.
type Clean struct {
	Content              []byte
	Extension, MediaType string
}

// Clean returns the picture without metadata, such as the camera's owner and location. It decodes the picture and encodes it as JPEG.
// If decoding would take too much memory, it checks the file's structure instead, and copies only the parts that hold pixels.
// The orientation of a JPEG is kept.
func (p Picture) Clean() (Clean, error) {
	c, err := p.removeMetadata()
	if err == nil && p.format == "jpeg" {
		c.Content = withOrientation(c.Content, readOrientation(p.content))
	}
	return c, err
}

func (p Picture) removeMetadata() (Clean, error) {
	if p.Memory() <= maxDecoded {
		content, err := p.reencodeAsJPEG()
		if p.Memory() > maxDecoded/2 {
			runtime.GC() // the next picture reuses these pages
		}
		return Clean{content, "jpg", "image/jpeg"}, err
	}
	if p.format == "png" {
		content, err := stripPNG(p.content, p.config)
		return Clean{content, "png", "image/png"}, err
	}
	content, err := stripJPEG(p.content)
	return Clean{content, "jpg", "image/jpeg"}, err
}

func (p Picture) reencodeAsJPEG() ([]byte, error) {
	decoded, _, err := image.Decode(bytes.NewReader(p.content))
	if err != nil {
		return nil, ErrUnreadable
	}
	var out bytes.Buffer
	if jpeg.Encode(&out, decoded, &jpeg.Options{Quality: 85}) != nil { // it is wider than JPEG allows
		return nil, ErrUnreadable
	}
	return out.Bytes(), nil
}
