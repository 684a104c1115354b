package caserun

import (
	"cmp"
	"slices"

	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
)

// searchAttributes are the search attributes that were last upserted.
type searchAttributes struct {
	holders, stages []string
	due             string
}

// maxListed is the size limit of a list in bytes, with quotes and commas. Temporal allows 2 KiB for a search attribute.
const maxListed = 1500

// updateSearchIndex updates the case's search attributes in Temporal, unless the case is played: its driver then
// calls upsertIndex.
func (state *caseState) updateSearchIndex(ctx workflow.Context) {
	if !state.player.isPlaying() {
		state.upsertIndex(ctx)
	}
}

// upsertIndex upserts the case's search attributes if they have changed. It skips a busy case, and one that was
// started without any.
func (state *caseState) upsertIndex(ctx workflow.Context) {
	if state.busyLanes > 0 || !state.searched {
		return
	}

	var now searchAttributes
	for _, t := range state.liveTasks() {
		now.holders, now.stages = append(now.holders, t.holder.Unit), append(now.stages, t.round.stage.Title)
		if clock := t.round.clock; clock != nil && !clock.IsPaused() {
			day := clock.deadline.Day.String()
			now.due = min(day, cmp.Or(now.due, day))
		}
	}

	now.holders, now.stages = limitKeywords(now.holders), limitKeywords(now.stages)
	if slices.Equal(now.holders, state.indexed.holders) && slices.Equal(now.stages, state.indexed.stages) &&
		now.due == state.indexed.due {
		return
	}

	state.indexed = now
	key := temporal.NewSearchAttributeKeyKeyword(procedure.SearchDue)
	due := key.ValueUnset()
	if now.due != "" {
		due = key.ValueSet(now.due)
	}

	_ = workflow.UpsertTypedSearchAttributes(ctx, due, // it refuses only reserved names
		temporal.NewSearchAttributeKeyKeywordList(procedure.SearchHolders).ValueSet(now.holders),
		temporal.NewSearchAttributeKeyKeywordList(procedure.SearchStages).ValueSet(now.stages))
}

// limitKeywords sorts and deduplicates a list, and cuts it to maxListed bytes.
func limitKeywords(all []string) []string {
	slices.Sort(all)
	all, size := slices.Compact(all), 0
	for i, word := range all {
		size += len(word) + len(`"",`)
		if size > maxListed {
			return all[:i]
		}
	}
	return all
}
