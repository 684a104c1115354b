package workflows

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

// maxListed bytes keep a list below the engine's 2 KiB for a search attribute, with its quotes and commas.
const maxListed = 1500

// index is upsertIndex for a case that is not played.
func (f *caseState) index(ctx workflow.Context) {
	if !f.player.playing() {
		f.upsertIndex(ctx)
	}
}

// upsertIndex upserts the search attributes of an idle case if they have changed.
func (f *caseState) upsertIndex(ctx workflow.Context) {
	if f.moving > 0 || !f.searched {
		return
	}
	var now searchAttributes
	for _, t := range f.open() {
		now.holders, now.stages = append(now.holders, t.holder.Unit), append(now.stages, t.round.stage.Title)
		if k := t.round.clock; k != nil && !k.paused() {
			day := k.deadline.Day.String()
			now.due = min(day, cmp.Or(now.due, day))
		}
	}
	now.holders, now.stages = keywords(now.holders), keywords(now.stages)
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

func keywords(all []string) []string {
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
