package count

import (
	"context"
	"fmt"

	"gongzhi/internal/elections"
)

// CountMembers returns how many members remain on a residents' committee after a case in which members are voted out
// (a recall) or leave.
func (a *Activities) CountMembers(ctx context.Context, number string) (elections.Remaining, error) {
	hooks, form, err := a.loadCase(ctx, number)
	if err != nil {
		return elections.Remaining{}, err
	}
	if hooks.MembersLeft == nil {
		return elections.Remaining{}, fmt.Errorf("there is no case %s that ends an office", number)
	}
	return hooks.MembersLeft(ctx, number, form)
}
