package htmlpage

import (
	"context"

	"gongzhi/internal/siteinfo"
)

type footerKey struct{}

// FooterReader returns what a page says at its foot.
type FooterReader func(context.Context) []siteinfo.FooterItem

// WithFooter returns a context whose pages get their footer from read. Only a request that renders a page calls it.
func WithFooter(ctx context.Context, read FooterReader) context.Context {
	return context.WithValue(ctx, footerKey{}, read)
}

func footerOf(ctx context.Context) []siteinfo.FooterItem {
	if read, ok := ctx.Value(footerKey{}).(FooterReader); ok {
		return read(ctx)
	}
	return nil
}
