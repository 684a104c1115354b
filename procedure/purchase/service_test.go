package purchase

import (
	"context"

	"gongzhi/rules"
)

func (purchased) WithContracts(_ context.Context, _ string, cases []rules.Bought) ([]rules.Bought, error) {
	return cases, nil
}
