package election

import (
	"context"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
)

// Merged is the stage in which the street (the subdistrict office) decides whether an election goes on after its
// community has been merged into another. Other elections never reach it.
var Merged = elections.MergedStage("投票").Showing("day")

// findGone reports that the community has been merged. That matters only until the street has officially recorded the
// result.
func (i Shared) findGone(ctx context.Context, number string) (*procedure.Gone, error) {
	return elections.FindMerged(ctx, i.Reads, number, Review.Name)
}
