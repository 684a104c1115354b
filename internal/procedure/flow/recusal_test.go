package flow_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
)

func TestAStageOfTheFilingPostThatApprovesExcludesTheApplicant(t *testing.T) {
	t.Parallel()
	approve := []flow.Answer{{Answer: procedure.Agree, Label: "同意"}, {Answer: "a1", Label: "不同意", Then: "no"}}
	work := []flow.Answer{{Answer: "done", Label: "已办好"}}
	for name, row := range map[string]struct {
		post     procedure.Role
		answers  []flow.Answer
		followed bool // by another post
		judges   bool
	}{
		"it can turn the application down": {
			post:     procedure.StreetOffice,
			answers:  approve,
			followed: false,
			judges:   true,
		},
		"also before another post": {
			post:     procedure.StreetOffice,
			answers:  approve,
			followed: true,
			judges:   true,
		},
		"it agrees and nobody else is asked": {
			post:     procedure.StreetOffice,
			answers:  approve[:1],
			followed: false,
			judges:   true,
		},
		"its refusal ends as completed": {
			post:     procedure.StreetOffice,
			answers:  []flow.Answer{{Answer: "a1", Label: "批准"}, {Answer: "a2", Label: "不批准", Then: "told"}},
			followed: true,
			judges:   true,
		},
		"it chooses between two ends": {
			post:     procedure.StreetOffice,
			answers:  []flow.Answer{{Answer: "a1", Label: "发放"}, {Answer: "a2", Label: "缓发", Then: "told"}},
			followed: false,
			judges:   true,
		},
		"it agrees under another code": {
			post:     procedure.StreetOffice,
			answers:  []flow.Answer{{Answer: "a1", Label: "批准"}},
			followed: false,
			judges:   true,
		},
		"work that may be given up": {
			post:     procedure.StreetOffice,
			answers:  []flow.Answer{work[0], {Answer: "a2", Label: "不再办理", Then: "told"}},
			followed: true,
			judges:   false,
		},
		"it is work": {
			post:     procedure.StreetOffice,
			answers:  work,
			followed: false,
			judges:   false,
		},
		"a community has the last word": {
			post:     procedure.CommunityDirector,
			answers:  approve,
			followed: false,
			judges:   true,
		},
		"a community checks first": {
			post:     procedure.CommunityDirector,
			answers:  approve,
			followed: true,
			judges:   false,
		},
	} {
		d := flow.Definition{
			Starts: []procedure.Role{row.post},
			Order: []flow.Line{
				{Name: "first", Ask: &flow.Stage{Who: flow.Who{Role: row.post, At: "initiator"}, Answers: row.answers}},
			},
		}

		if row.followed {
			d.Order = append(d.Order, flow.Line{
				Name: "second",
				Ask:  &flow.Stage{Who: flow.Who{Role: procedure.StreetHead, At: "streets"}, Answers: approve},
			})
		}

		d.Order = append(d.Order, flow.Line{
			Name: "yes",
			End:  &flow.End{State: procedure.Completed},
		}, flow.Line{Name: "no", End: &flow.End{State: procedure.Rejected}})
		d.Order = append(
			d.Order,
			flow.Line{Name: "told", Copy: &flow.Copy{Who: flow.Who{Role: procedure.StreetHead, At: "streets"}}},
			flow.Line{Name: "closed", End: &flow.End{State: procedure.Completed}},
		)
		p := d.Procedure()
		require.Equal(t, row.judges, p.ExcludesApplicant(p.Stages[0], row.post), name)
	}
}

func TestAFirstCheckExcludesWhoFiledInAnotherPost(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		template, stage string
		filedAs         procedure.Role
		excluded        bool
	}{
		{"deliberation", "screen", procedure.GridWorker, true},
		{"deliberation", "screen", procedure.CommunityDirector, false},
		{"deliberation", "study", procedure.CommunityDirector, false},
		{"deliberation", "screen", procedure.PartySecretary, false},
		{"deliberation", "prepare", procedure.PartySecretary, false},
		{"deliberation", "defeated", procedure.PartySecretary, false},
		{"fund", "shortlist", procedure.CommunityDirector, false},
	} {
		p := library.Template(row.template).Procedure()
		s, _ := p.Stage(row.stage)
		require.Equal(t, row.excluded, p.ExcludesApplicant(s, row.filedAs), row)
	}
}

// One person may hold all the posts that can file a case, so a stage of one of them is no second opinion.
func TestAnApprovalThatOnlyFilingPostsFollowExcludesTheApplicant(t *testing.T) {
	t.Parallel()
	approve := []flow.Answer{{Answer: procedure.Agree, Label: "同意"}, {Answer: "a1", Label: "不同意", Then: "no"}}
	d := flow.Definition{
		Starts: []procedure.Role{procedure.CommunityDirector, procedure.PartySecretary},
		Order: []flow.Line{
			{
				Name: "first",
				Ask:  &flow.Stage{Who: flow.Who{Role: procedure.PartySecretary, At: "communities"}, Answers: approve},
			},
			{
				Name: "work",
				Ask: &flow.Stage{
					Who:     flow.Who{Role: procedure.CommunityDirector, At: "communities"},
					Answers: []flow.Answer{{Answer: "done", Label: "已办好"}},
				},
			},
			{Name: "yes", End: &flow.End{State: procedure.Completed}},
			{Name: "no", End: &flow.End{State: procedure.Rejected}},
		},
	}

	p := d.Procedure()
	for _, filedAs := range d.Starts {
		require.True(t, p.ExcludesApplicant(p.Stages[0], filedAs), filedAs)
		require.False(t, p.ExcludesApplicant(p.Stages[1], filedAs), filedAs)
	}
}

func TestACorrectionThatMayBeGivenUpStaysWithTheApplicant(t *testing.T) {
	t.Parallel()
	for corrects, excluded := range map[bool]bool{true: false, false: true} {
		d := flow.Definition{
			Starts: []procedure.Role{procedure.CommunityDirector},
			Order: []flow.Line{
				{
					Name: "review",
					Ask: &flow.Stage{
						Who: flow.Who{Role: procedure.StreetOffice, At: "streets"},
						Answers: []flow.Answer{
							{Answer: procedure.Agree, Label: "同意", Then: "yes"},
							{Answer: "a1", Label: "要求补正"},
						},
					},
				},
				{
					Name: "fix",
					Ask: &flow.Stage{
						Who:      flow.Who{Role: procedure.CommunityDirector, At: "initiator"},
						Corrects: corrects,
						Answers: []flow.Answer{
							{Answer: "a1", Label: "提交", Then: "review"},
							{Answer: "a2", Label: "放弃申请", Then: "no"},
						},
					},
				},
				{Name: "yes", End: &flow.End{State: procedure.Completed}},
				{Name: "no", End: &flow.End{State: procedure.Rejected}},
			},
		}
		p := d.Procedure()
		require.Equal(t, excluded, p.ExcludesApplicant(p.Stages[1], procedure.CommunityDirector))
	}
}

// A correction leads back only to lines that the case has passed, so it is no way around the second approval.
func TestAFirstCheckThatCanAskForACorrectionStaysWithTheFiler(t *testing.T) {
	t.Parallel()
	d, first := flowtest.NewApplication(), flowtest.NewApproval("first")
	first.Ask.Who, first.Ask.Supplement = flow.Who{
		Role: procedure.CommunityDirector,
		At:   "communities",
	}, &flow.Supplement{}
	flowtest.Insert(d, "review", first)
	flowtest.Insert(d, "done", flow.Line{Name: "decision", Issue: &flow.Issue{Title: "决定书", Text: "{reason}"}})
	isRecused := func() bool {
		p := d.Procedure()
		s, _ := p.Stage("first")
		return p.ExcludesApplicant(s, procedure.CommunityDirector)
	}
	require.Empty(t, checker.Check(d).Flaws)
	require.False(t, isRecused())
	d.Line("review").When = []flow.Test{{Of: "minor", Is: []string{flow.Yes}}}
	require.True(t, isRecused())
}
