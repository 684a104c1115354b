package byelection

import (
	"context"

	"gongzhi/procedure/election/electing"
)

var _ electing.ChoiceLister = intake{}

// Choices implements electing.ChoiceLister.
func (i intake) Choices(ctx context.Context, number string, raw []byte) (map[string][]electing.Choice, error) {
	f, err := Parse(raw)
	if err != nil {
		return nil, err
	}
	return f.Choices(ctx, i, number)
}
