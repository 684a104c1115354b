package residents

import (
	"context"
	"fmt"

	"github.com/danielgtaylor/huma/v2"

	"gongzhi/internal/platform/picture"
	"gongzhi/internal/procedure"
	"gongzhi/server/rest"
)

// Limits of a resident's pictures. The page scales pictures down before it uploads them.
const (
	maxPictures     = 3
	maxPictureBytes = 5 << 20
	maxPixels       = 16 << 20
)

var (
	errPicture = procedure.Invalidf("picture.unreadable",
		"有一张照片无法打开，仅支持 JPEG 和 PNG 格式；请重新拍摄，或不附照片提交。")
	errPictureLarge = procedure.Invalidf("picture.large", "每张照片不得超过 5 MB、1600 万像素。")
)

// readPictures reads uploaded pictures and checks their format and size without decoding the pixels.
func readPictures(files []huma.FormFile) (all []picture.Picture, err error) {
	for _, f := range files {
		defer f.Close()
	}
	if len(files) > maxPictures {
		return nil, procedure.Invalidf("picture.many", "最多 %d 张照片。", maxPictures)
	}

	for _, f := range files {
		content, err := rest.Upload(f, maxPictureBytes)
		if err != nil {
			return nil, err
		}
		if len(content) > maxPictureBytes {
			return nil, errPictureLarge
		}
		p, err := picture.Read(content)
		switch {
		case err != nil:
			return nil, errPicture
		case p.Pixels() > maxPixels:
			return nil, errPictureLarge
		}
		all = append(all, p)
	}

	return all, nil
}

// storePictures strips the metadata from pictures, stores them as uploads, and returns their attachment ids.
func (s *Service) storePictures(ctx context.Context, pictures []picture.Picture) (ids []string, err error) {
	for i, p := range pictures {
		c, err := p.Clean()
		if err != nil {
			return nil, errPicture
		}
		a, err := s.Cases.SaveUpload(ctx, fmt.Sprintf("照片%d.%s", i+1, c.Extension), c.MediaType, c.Content)
		if err != nil {
			return nil, err
		}
		ids = append(ids, a.ID)
	}
	return ids, nil
}
