package admin_test

import (
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/votetest"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/server/admin"
	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
)

func votingPeriod(days int64) admin.RuleChoices {
	return admin.RuleChoices{
		Settings: []admin.RuleSetting{
			{Pack: consent.PackID, Key: consent.VotingPeriod, Value: days, Document: "业主表决办法", Number: "星政办〔2026〕3号"},
		},
	}
}

func proposeRules(c *servertest.Client, base int, choices admin.RuleChoices) *httptest.ResponseRecorder {
	return c.Do(http.MethodPost, "/rules/proposal", admin.RuleProposalInput{
		RuleDraft: admin.RuleDraft{Choices: choices},
		Base:      base,
		Reason:    "区里发了新文件",
	})
}

func rulesOf(c *servertest.Client) admin.DistrictRules {
	return servertest.Read[admin.DistrictRules](c.T, c.Do(http.MethodGet, "/rules", nil))
}

func votingFigure(packs []admin.RulePack) admin.RuleFigure {
	figures := packs[slices.IndexFunc(packs, func(p admin.RulePack) bool { return p.ID == consent.PackID })].Figures
	return figures[slices.IndexFunc(figures, func(f admin.RuleFigure) bool { return f.Key == consent.VotingPeriod })]
}

func TestRulesCiteADefaultInTheWordsOfTheScreens(t *testing.T) {
	t.Parallel()
	answer := votetest.New(t).As("admin").Do(http.MethodGet, "/rules", nil).Body.String()

	require.Contains(t, answer, `"article":"`+rules.SystemDefault+`"`)
	require.NotContains(t, answer, rules.PlatformDefault)
}

func TestRulesChangeWithASecondPerson(t *testing.T) {
	t.Parallel()
	w := votetest.New(t)
	administrator := w.As("admin")
	require.Equal(t, "default", votingFigure(rulesOf(administrator).Packs).InForce.Layer)

	preview := servertest.Read[admin.RulePreview](t,
		administrator.Do(http.MethodPost, "/rules/check", admin.RuleDraft{Choices: votingPeriod(45)}))
	require.Empty(t, preview.Problems)
	require.Equal(t, []admin.RuleChange{
		{Pack: "业主共同决定与居民表决", Title: "表决期", Was: "30 日", Is: "45 日", Source: "业主表决办法（星政办〔2026〕3号）"},
	}, preview.Changes)
	require.Equal(t, []admin.PinnedCase{{
		Number:  servertest.PollNumber,
		Title:   "听雨花园外墙改造",
		Figures: []admin.FigureChange{{Title: "表决期", Was: "30 日", Is: "45 日"}},
	}}, preview.Cases)

	v := servertest.Read[admin.DistrictRules](t, proposeRules(administrator, 0, votingPeriod(45)))
	require.Equal(t, "pending", v.Proposal.State)
	require.ElementsMatch(t, []string{"示例-冯九（运行监控）", "示例-褚一（审计）"}, v.Confirmers)
	require.Equal(t, int64(30), votingFigure(v.Packs).InForce.Value, "nothing applies yet")
	servertest.RefusedWith(t, proposeRules(administrator, 0, votingPeriod(50)), http.StatusConflict, "rules.pending")
	confirm, yes := "/remedies/"+v.Proposal.ID+"/confirm", `{"reason":"已核对文件"}`
	servertest.RefusedWith(t, administrator.Do(http.MethodPost, confirm, yes), http.StatusConflict,
		"remedy.same_person")
	servertest.RefusedWith(t, w.As("inspector").Do(http.MethodPost, confirm, yes), http.StatusForbidden,
		"auth.forbidden")
	require.Zero(t, w.Rows("rule_versions"))

	rival, _, err := w.Store.RuleProposal(t.Context(), "XW", 1) // made in the same moment
	require.NoError(t, err)
	require.Contains(t, w.Confirms("auditor"), "表决期：30 日 → 45 日")
	rival.ID = "rival"
	rival.Area = "/YT/XW/"
	rival.State = ops.Pending
	require.NoError(t, w.Store.Propose(t.Context(), *rival))
	servertest.RefusedWith(t, w.As("operator").Do(http.MethodPost, "/remedies/rival/confirm", yes), http.StatusConflict,
		"rules.stale")

	v = rulesOf(administrator)
	require.Nil(t, v.Proposal)
	require.Equal(t, []string{"示例-陈十", "示例-褚一", "区里发了新文件"}, []string{
		v.Versions[0].By,
		v.Versions[0].Confirmed,
		v.Versions[0].Reason,
	})
	require.Equal(t, preview.Changes, v.Versions[0].Changes)
	f := votingFigure(v.Packs)
	require.Equal(t, []string{"district", "45 日", "30 日"}, []string{f.InForce.Layer, f.InForce.Text, f.Inherited.Text})
	duration := func(login string) string {
		return servertest.Read[procedure.Procedure](t,
			w.As(login).Do(http.MethodGet, "/procedures/consent", nil)).Duration
	}
	require.Contains(t, duration("director"), "表决期 45 日")
	require.Contains(t, duration("stranger"), "表决期 30 日", "another district keeps its own")
	servertest.RefusedWith(t, proposeRules(administrator, 0, votingPeriod(50)), http.StatusConflict, "rules.stale")

	file := administrator.Do(http.MethodGet, "/rules/file?version=1", nil).Body.String()
	require.Equal(t, votingPeriod(45), servertest.Read[admin.RuleChoices](t, importRules(administrator, file)))
	servertest.RefusedWith(t, importRules(administrator, strings.ReplaceAll(file, "2026-1", "2031-1")),
		http.StatusUnprocessableEntity, rules.CodePackVersion)
	servertest.RefusedWith(t,
		importRules(administrator, strings.Replace(file, consent.VotingPeriod, "poll_publication", 1)),
		http.StatusUnprocessableEntity,
		rules.CodeFigureFixed,
	)
	servertest.RefusedWith(t, administrator.Do(http.MethodGet, "/rules/file?version=2", nil), http.StatusNotFound,
		"rules.no_version")
}

func importRules(c *servertest.Client, text string) *httptest.ResponseRecorder {
	return c.Do(http.MethodPost, "/rules/import", admin.RuleImport{
		Choices: admin.RuleChoices{Settings: []admin.RuleSetting{}},
		Text:    text,
	})
}

func TestBadRulesChangeNothing(t *testing.T) {
	t.Parallel()
	w := votetest.New(t)
	administrator := w.As("admin")
	short := votingPeriod(14)
	short.Settings[0].Key = consent.AgendaNotice
	r := proposeRules(administrator, 0, short)
	require.Contains(t, r.Body.String(), "不得少于 15 日（物业管理条例第十四条）")
	servertest.RefusedWith(t, r, http.StatusUnprocessableEntity, rules.CodeFigureValue)
	servertest.RefusedWith(t, proposeRules(administrator, 0, admin.RuleChoices{Settings: []admin.RuleSetting{}}),
		http.StatusUnprocessableEntity, "rules.unchanged")
	servertest.RefusedWith(t, administrator.Do(http.MethodPost, "/rules/proposal", admin.RuleProposalInput{
		RuleDraft: admin.RuleDraft{Choices: votingPeriod(45)},
		Reason:    " ",
	}), http.StatusUnprocessableEntity, rules.CodeOverrideReason)
	servertest.RefusedWith(t, administrator.Do(http.MethodGet, "/rules?district=HC", nil), http.StatusNotFound,
		"rules.no_district")
	servertest.RefusedWith(t, administrator.Do(http.MethodDelete, "/rules/proposal", nil), http.StatusNotFound,
		"rules.no_proposal")
	require.Zero(t, w.Rows("proposals"))

	id := servertest.Read[admin.DistrictRules](t, proposeRules(administrator, 0, votingPeriod(45))).Proposal.ID
	require.Equal(t, http.StatusNoContent, administrator.Do(http.MethodDelete, "/rules/proposal", nil).Code)
	require.Equal(t, "withdrawn", rulesOf(administrator).Proposal.State)
	servertest.RefusedWith(t, administrator.Do(http.MethodDelete, "/rules/proposal", nil), http.StatusConflict,
		"remedy.decided")
	servertest.RefusedWith(t, w.As("auditor").Do(http.MethodPost, "/remedies/"+id+"/confirm", `{"reason":"同意"}`),
		http.StatusConflict, "remedy.decided")
	require.Equal(t, "pending",
		servertest.Read[admin.DistrictRules](t, proposeRules(administrator, 0, votingPeriod(50))).Proposal.State)
	require.Zero(t, w.Rows("rule_versions"))
}

func TestTheProposerReadsWhyRulesWereDeclined(t *testing.T) {
	t.Parallel()
	w := votetest.New(t)
	id := servertest.Read[admin.DistrictRules](t, proposeRules(w.As("admin"), 0, votingPeriod(45))).Proposal.ID
	require.Equal(t, http.StatusNoContent,
		w.As("auditor").Do(http.MethodPost, "/remedies/"+id+"/decline", `{"reason":"文号不对"}`).Code)
	p := rulesOf(w.As("admin")).Proposal
	require.Equal(t, []string{"declined", "区里发了新文件", "文号不对"}, []string{p.State, p.Reason, p.Opinion})
	require.Contains(t, w.As("auditor").Do(http.MethodGet, "/deeds", nil).Body.String(), "文号不对")
}

func TestTheProductsOwnPackFilesAreAccepted(t *testing.T) {
	t.Parallel()
	administrator := votetest.New(t).As("admin")
	for _, id := range rules.IDs() {
		raw := filetest.Read(t, filepath.Join("..", "..", "rules", "data", id+".json"))
		require.Empty(t, servertest.Read[admin.RuleChoices](t, importRules(administrator, string(raw))).Settings, id)
		require.Empty(t,
			servertest.Read[admin.PackChanges](t,
				administrator.Do(http.MethodPost, "/rules/preview", admin.PackText{Text: string(raw)})).Figures,
			id,
		)
	}
}

func TestAStreetAloneHasItsOwnRules(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	loneStreet(t, w)
	administrator := w.As("dg.admin")
	require.Empty(t,
		servertest.Read[admin.DistrictRules](t, proposeRules(administrator, 0, votingPeriod(45))).Confirmers)
	w.Hires("dg.second", "示例-东三", "DG", procedure.Admin)
	w.Confirms("dg.second")
	v := rulesOf(administrator)
	require.Equal(t, "DG", v.District)
	require.Equal(t, int64(45), votingFigure(v.Packs).InForce.Value)
}
