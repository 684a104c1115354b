package caserun

import (
	"cmp"
	"slices"

	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/workflow"

	"gongzhi/procedure"
)

// searchAttributes are the search attributes that were last upserted.
type searchAttributes struct {
	holders, stages []string
	due             string
}

// maxListed is the size limit of a list in bytes, with quotes and commas. Temporal allows 2 KiB for a search attribute.
const maxListed = 1500

// updateSearchIndex updates the case's search attributes in Temporal, unless the case is played: its driver then calls upsertIndex.
func (f *caseState) updateSearchIndex(ctx workflow.Context) {
	if !f.player.isPlaying() {
		f.upsertIndex(ctx)
	}
}

// upsertIndex upserts the case's search attributes if they have changed. It skips a busy case, and one that was started without any.
func (f *caseState) upsertIndex(ctx workflow.Context) {
	if f.busyLanes > 0 || !f.searched {
		return
	}
	var now searchAttributes
	for _, t := range f.liveTasks() {
		now.holders, now.stages = append(now.holders, t.holder.Unit), append(now.stages, t.round.stage.Title)
		if k := t.round.clock; k != nil && !k.IsPaused() {
			day := k.deadline.Day.String()
			now.due = min(day, cmp.Or(now.due, day))
		}
	}
	now.holders, now.stages = limitKeywords(now.holders), limitKeywords(now.stages)
	if slices.Equal(now.holders, f.indexed.holders) && slices.Equal(now.stages, f.indexed.stages) && now.due == f.indexed.due {
		return
	}
	f.indexed = now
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
