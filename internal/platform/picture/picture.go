// Package picture checks JPEG and PNG pictures from untrusted sources and removes their metadata,
// without decoding them.
package picture

import (
	"bytes"
	"errors"
	"image"
	_ "image/jpeg"
	_ "image/png"
)

// ErrUnreadable is returned for a file that is not a whole JPEG or PNG picture.
var ErrUnreadable = errors.New("not a JPEG or PNG picture")

// Picture is a file whose header has been read.
type Picture struct {
	content []byte
	config  image.Config
	format  string
}

// Read parses the header of a JPEG or PNG file without decoding its pixels. It returns ErrUnreadable for
// any other content.
func Read(content []byte) (Picture, error) {
	config, format, err := image.DecodeConfig(bytes.NewReader(content))
	if err != nil || (format != "jpeg" && format != "png") {
		return Picture{}, ErrUnreadable
	}
	return Picture{content: content, config: config, format: format}, nil
}

// Pixels returns the number of pixels.
func (p Picture) Pixels() int64 { return int64(p.config.Width) * int64(p.config.Height) }

// Clean is a picture without metadata.
type Clean struct {
	Content              []byte
	Extension, MediaType string
}

// Clean returns the picture without metadata, such as the camera's owner and location. It checks the file's structure,
// and copies only the pixels and their orientation. Its only error is ErrUnreadable.
func (p Picture) Clean() (Clean, error) {
	if p.format == "png" {
		content, err := stripPNG(p.content, p.config)
		return Clean{Content: content, Extension: "png", MediaType: "image/png"}, err
	}
	content, err := stripJPEG(p.content)
	return Clean{Content: content, Extension: "jpg", MediaType: "image/jpeg"}, err
}
