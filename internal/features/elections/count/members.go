package count

import (
	"context"
	"fmt"

	"gongzhi/procedure/election/electing"
)

// CountMembers returns how many members a recall or a departure leaves on its
// committee.
func (c *Activities) CountMembers(ctx context.Context, number string) (electing.Remaining, error) {
	filed, err := c.Filed(ctx, number)
	if err != nil {
		return electing.Remaining{}, err
	}
	if filed == nil || c.Vacater(filed.Kind) == nil {
		return electing.Remaining{}, fmt.Errorf("there is no case %s that ends an office", number)
	}
	return c.Vacater(filed.Kind).MembersLeft(ctx, filed.Form)
}
