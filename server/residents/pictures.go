package residents

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"image/jpeg"
	_ "image/png"

	"github.com/danielgtaylor/huma/v2"

	"gongzhi/server/rest"
)

// Limits of a resident's pictures. The page scales pictures down before it uploads them.
const (
	maxPictures     = 3
	maxPictureBytes = 5 << 20
	maxPixels       = 16 << 20

	// An ordinary picture is one such as the page sends.
	ordinaryBytes  = 2 << 20
	ordinaryPixels = 4 << 20
)

var (
	errPicture      = rest.Invalid("picture.unreadable", "有一张照片打不开，只收 JPEG 和 PNG；请重新拍一张，或者不带照片提交。")
	errPictureLarge = rest.Invalid("picture.large", "一张照片最多 5 MB、1600 万像素。")
)

// readPictures reads uploaded pictures and checks their format and size without decoding the pixels.
func readPictures(files []huma.FormFile) (all [][]byte, err error) {
	for _, f := range files {
		defer f.Close()
	}
	if len(files) > maxPictures {
		return nil, rest.Invalid("picture.many", "最多 %d 张照片。", maxPictures)
	}
	for _, f := range files {
		if f.Size > maxPictureBytes {
			return nil, errPictureLarge
		}
		content, err := rest.Upload(f, maxPictureBytes)
		if err != nil {
			return nil, err
		}
		size, format, err := image.DecodeConfig(bytes.NewReader(content))
		switch {
		case err != nil || format != "jpeg" && format != "png":
			return nil, errPicture
		case int64(size.Width)*int64(size.Height) > maxPixels:
			return nil, errPictureLarge
		}
		all = append(all, content)
	}
	return all, nil
}

// storePictures re-encodes and stores pictures. Re-encoding removes metadata, such as the camera's owner and location.
func (s *Service) storePictures(ctx context.Context, pictures [][]byte) (ids []string, err error) {
	for i, content := range pictures {
		if content, err = s.reencode(ctx, content); err != nil {
			return nil, err
		}
		a, err := s.Cases.KeepFile(ctx, fmt.Sprintf("照片%d.jpg", i+1), "image/jpeg", content)
		if err != nil {
			return nil, err
		}
		ids = append(ids, a.ID)
	}
	return ids, nil
}

func (s *Service) reencode(ctx context.Context, content []byte) ([]byte, error) {
	size, format, err := image.DecodeConfig(bytes.NewReader(content))
	if err != nil {
		return nil, errPicture
	}
	pixels := int64(size.Width) * int64(size.Height)
	if format == "png" { // up to eight bytes a pixel, and several times slower
		pixels *= 4
	}
	slot := s.decoding
	if len(content) > ordinaryBytes || pixels > ordinaryPixels {
		slot = s.decodingLarge
	}
	select {
	case slot <- struct{}{}:
		defer func() { <-slot }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	picture, _, err := image.Decode(bytes.NewReader(content))
	if err != nil {
		return nil, errPicture
	}
	var out bytes.Buffer
	if jpeg.Encode(&out, picture, &jpeg.Options{Quality: 85}) != nil { // it is wider than JPEG allows
		return nil, errPicture
	}
	return out.Bytes(), nil
}
