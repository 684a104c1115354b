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
)

var errPicture = rest.Invalid("picture.unreadable", "有一张照片打不开，只收 JPEG 和 PNG；请重新拍一张，或者不带照片提交。")

// readPictures reads uploaded pictures and checks their format and size without decoding the pixels.
func readPictures(files []huma.FormFile) (all [][]byte, err error) {
	for _, f := range files {
		defer f.Close()
	}
	if len(files) > maxPictures {
		return nil, rest.Invalid("picture.many", "最多 %d 张照片。", maxPictures)
	}
	for _, f := range files {
		content, err := rest.Upload(f, maxPictureBytes)
		if err != nil {
			return nil, err
		}
		size, format, err := image.DecodeConfig(bytes.NewReader(content))
		switch {
		case err != nil || format != "jpeg" && format != "png":
			return nil, errPicture
		case len(content) > maxPictureBytes || int64(size.Width)*int64(size.Height) > maxPixels:
			return nil, rest.Invalid("picture.large", "一张照片最多 5 MB、1600 万像素。")
		}
		all = append(all, content)
	}
	return all, nil
}

// storePictures re-encodes and stores pictures. Re-encoding removes metadata, such as the camera's owner and location.
func (s *Service) storePictures(ctx context.Context, pictures [][]byte) (ids []string, err error) {
	for i, content := range pictures {
		if content, err = s.reencode(content); err != nil {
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

func (s *Service) reencode(content []byte) ([]byte, error) {
	s.decoding.Lock()
	defer s.decoding.Unlock()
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
