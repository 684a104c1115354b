package election

import (
	"context"

	"gongzhi/procedure"
	"gongzhi/procedure/election/electing"
)

// Merged is there only when the community is merged into another while the election runs.
var Merged = electing.MergedStage("投票")

// findGone returns the news that the community has been merged, until the result is on file.
func (i Shared) findGone(ctx context.Context, number string) (*procedure.Gone, error) {
	return electing.FindMerged(ctx, i.Reads, number, Review.Name)
}
