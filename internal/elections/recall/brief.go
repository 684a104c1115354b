package recall

import (
	"context"
	"fmt"

	"gongzhi/internal/procedure/hook"
	"gongzhi/rules"
)

// groundFields are the fields that the tasks of the defence and of the call show.
var groundFields = []string{"people", "reasons", "fresh", "defence"}

// approvalFormFields are the fields that the approval form (审批表) prints.
var approvalFormFields = []string{
	"community", "received", "people", "reasons", "by", "signed", "all", "defence", "mode", "voters", "day",
}

// brief returns the summary that a task shows. The official who checks the residents' petition sees the share that
// has signed, and the stages after the vote see its result.
func (i intake) brief(ctx context.Context, in hook.Briefing) (hook.Brief, error) {
	f, err := Parse(in.Form)
	if err != nil {
		return hook.Brief{}, err
	}

	switch in.Stage {
	case Check.Name:
		return f.briefOfPetition(), nil
	case Change.Name:
		s, err := Fold(in.Events)
		if err != nil {
			return hook.Brief{}, err
		}
		b := s.Brief(f.Mode, nil)
		err = i.warnOfLeavers(ctx, &b, in.Number)
		return b, err
	case Again.Name, "":
		s, err := Fold(in.Events)
		return s.Brief(f.Mode, nil), err
	}

	return hook.Brief{}, nil
}

// briefOfPetition compares the signatures with the share that the law demands. It is empty if the figures
// cannot be compared.
func (f Form) briefOfPetition() (b hook.Brief) {
	test, err := rules.RecallPetition(f.By, f.Signed, f.All)
	if err != nil {
		return b
	}
	bar := hook.BriefBar{Value: test.Part, Need: test.Least(test.Whole), Total: test.Whole}
	table := hook.NewTestTable()
	table.AddTest(bar, fmt.Sprintf("联名 %s/%s", rules.Thousands(bar.Value), rules.Thousands(bar.Total)),
		rules.Thousands(bar.Need))
	b.Headline, b.Note = fmt.Sprintf("联名要求罢免 %d 人", len(f.People)), "联名主体："+f.By.Label()
	b.AddTable(table)
	return b
}
