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

// What a resident may attach. His page makes pictures smaller before it sends them.
const (
	maxPictures     = 3
	maxPictureBytes = 5 << 20
	maxPixels       = 16 << 20
)

var errPicture = rest.Invalid("picture.unreadable", "有一张照片打不开，只收 JPEG 和 PNG；请重新拍一张，或者不带照片提交。")

// readPictures refuses what is no picture, or too large, before anything is drawn.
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

// keepPictures stores pictures drawn anew: a camera writes into its files whose it is and where he lives.
func (s *Service) keepPictures(ctx context.Context, pictures [][]byte) (ids []string, err error) {
	for i, content := range pictures {
		if content, err = s.redrawn(content); err != nil {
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

func (s *Service) redrawn(content []byte) ([]byte, error) {
	s.drawing.Lock()
	defer s.drawing.Unlock()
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
