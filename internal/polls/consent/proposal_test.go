package consent

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// petition is a joint proposal by 18 of 90 owners with a fifth of the area.
func petition() Form {
	f := good()
	f.Proposer = ByPetition
	f.PetitionHeads = 18
	f.PetitionAllHeads = 90
	f.PetitionArea = "1440.00"
	f.PetitionAllArea = "7200"
	return f
}

func TestCheck_WhoProposes(t *testing.T) {
	t.Parallel()
	rule := map[string]string{Owners278: "cc278.special", Resident: "seed75.of_all", UnitLift: "lift.cc278"}
	for animal, allowed := range usualProposers {
		for by := range proposers {
			f := good()
			if by == ByPetition {
				f = petition()
			}
			f.LegalKind = animal
			f.Rule = rule[animal]
			f.Proposer = by
			var refused, said []string
			if !slices.Contains(allowed, by) {
				said = []string{string(procedure.Warn)}
				if animal == Owners278 {
					refused, said = []string{codeProposer}, []string{string(procedure.Block)}
				}
			}
			require.Equal(t, refused, refusals(f), "%s by %s", animal, by)

			var levels []string
			for _, found := range findingsOf(codeProposer, Check(f, Context{})) {
				levels = append(levels, strings.Fields(found)[0])
			}
			require.Equal(t, said, levels, "%s by %s", animal, by)
		}
	}

	for name, change := range map[string]func(*Form){
		"nobody":                      func(f *Form) { f.Proposer = "" },
		"somebody unknown":            func(f *Form) { f.Proposer = "mayor" },
		"signatures of nobody's list": func(f *Form) { f.PetitionAllArea = "7200" },
	} {
		f := good()
		change(&f)
		require.Len(t, refusals(f), 1, name)
	}
}

func TestCheck_Petition(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		change func(*Form)
		field  string
		says   string
	}{
		"one owner short": {
			change: func(f *Form) { f.PetitionHeads = 17 },
			field:  "petition_heads",
			says:   "联名 17 人，占 90 人的 18.88%（17/90），不足 20%",
		},
		"0.01 m² short": {
			change: func(f *Form) { f.PetitionArea = "1439.99" },
			field:  "petition_area",
			says:   "联名面积 1,439.99 平方米，占 7,200.00 平方米的 19.99%（1,439.99/7,200.00 平方米），不足 20%",
		},
		"nobody counted": {
			change: func(f *Form) { f.PetitionHeads = 0 },
			field:  "petition_heads",
			says:   "请填写联名业主人数",
		},
		"a negative number": {
			change: func(f *Form) { f.PetitionAllHeads = -90 },
			field:  "petition_all_heads",
			says:   "请填写全体业主人数，须大于零",
		},
		"no area": {
			change: func(f *Form) { f.PetitionArea = "" },
			field:  "petition_area",
			says:   "请填写联名业主的专有部分面积",
		},
		"an area of three decimals": {
			change: func(f *Form) { f.PetitionArea = "1440.001" },
			field:  "petition_area",
			says:   "最多两位小数",
		},
		"an area with a comma": {
			change: func(f *Form) { f.PetitionAllArea = "7,200" },
			field:  "petition_all_area",
			says:   "仅可填写数字",
		},
		"an area beyond all": {
			change: func(f *Form) { f.PetitionAllArea = "99999999999999999999" },
			field:  "petition_all_area",
			says:   "面积过大",
		},
		"more than there are": {
			change: func(f *Form) { f.PetitionHeads = 91 },
			field:  "petition_heads",
			says:   "联名业主的人数多于全体业主",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := petition()
			test.change(&f)
			var found []procedure.Finding
			for _, x := range Check(f, Context{Today: day("2026-11-22")}) {
				if x.Level == procedure.Block {
					found = append(found, x)
				}
			}
			require.Len(t, found, 1)
			require.Equal(t, []string{"consent.petition", test.field}, []string{found[0].Code, found[0].Field})
			require.Contains(t, found[0].Message, test.says)
		})
	}

	require.Empty(t, refusals(petition()), "exactly a fifth of both")
	empty := good()
	empty.Proposer = ByPetition
	require.Len(t, refusals(empty), 4, "it says everything that is missing")
}

// Where one of the two shares is enough (四川) an area that falls short does not stand against it.
func TestCheck_PetitionOfOneShare(t *testing.T) {
	t.Parallel()
	f := petition()
	f.PetitionArea = "1439.99"
	require.Equal(t, []string{"consent.petition"}, refusals(f))
	for _, x := range Check(f, Context{Today: day("2026-11-22"), Either: true}) {
		require.NotEqual(t, procedure.Block, x.Level, x.Message)
	}
}

func TestFacts_PinTheProposal(t *testing.T) {
	t.Parallel()
	facts, err := petition().Facts(procedure.Actor{Role: procedure.OwnersCommittee}, 0)
	require.NoError(t, err)
	require.Equal(t, &rules.Petition{
		Signed: rules.Weight{Heads: 18, Area: 144_000},
		All:    rules.Weight{Heads: 90, Area: 720_000},
	}, facts.Petition)
	require.Equal(t, "业主联名，18 人（全体 90 人）、1,440.00 平方米（全体 7,200.00 平方米）", facts.ProposedBy())
	f := petition()
	f.PetitionArea = "很多"
	_, err = f.Facts(procedure.Actor{}, 0)
	require.Error(t, err)
}

// What residents decide stands on their own law: nothing of it names the law of owners, and what the
// law fixes is fixed.
func TestFacts_BasisOfResidents(t *testing.T) {
	t.Parallel()
	residents := Facts{LegalKind: Resident, Organiser: procedure.CommunityDirector}
	owners := Facts{LegalKind: Owners278, Organiser: procedure.OwnersCommittee}
	for _, s := range Procedure().Stages {
		require.NotContains(t, residents.Stage(s).Basis.Text, "民法典", s.Name)
		require.NotContains(t, residents.Stage(s).Basis.Text, "物业管理条例", s.Name)
		require.Equal(t, s.Basis, owners.Stage(s).Basis, s.Name)
	}
	require.Contains(t, residents.Stage(Accounts).Basis.Text, "居务公开")
	require.Equal(t, []string{"deliberation"}, residents.Stage(Advice).Options[0].Then)
	require.Equal(t, []string{"roll"}, owners.Stage(Advice).Options[0].Then, "the definition is not changed")
	require.Equal(t, procedure.CommunityDirector, owners.Stage(Meeting).Seat.Role,
		"the residents' committee convenes, whoever organises")

	pack, err := rules.Load(PackID)
	require.NoError(t, err)
	for _, f := range []Facts{residents, owners} {
		for _, shown := range []func() (procedure.Span, procedure.Basis){
			f.RollDisplay, f.Display, f.Opinions, f.ResultDisplay,
		} {
			span, basis := shown()
			figure, err := pack.Figure(span.Figure)
			require.NoError(t, err)
			require.Equal(t, string(span.Unit), figure.Unit)
			require.NotEmpty(t, basis.Text)
		}
	}
	span, basis := residents.ResultDisplay()
	require.Equal(t, rules.TextRead, basis.Tag)
	_, err = pack.Override(rules.Change{
		Key:    span.Figure,
		Value:  14,
		By:     "示例-孙一",
		Reason: "缩短",
		At:     day("2026-11-22").Start(),
	})
	require.ErrorIs(t, err, &rules.Error{Code: rules.CodeFigureFixed})
}

// A form comes as JSON: every field of a joint proposal is read, and an area is a text.
func TestParse_Petition(t *testing.T) {
	t.Parallel()
	raw, err := json.Marshal(petition())
	require.NoError(t, err)
	f, err := Parse(raw)
	require.NoError(t, err)
	require.Equal(t, petition(), f)
	for _, bad := range []string{
		`"petition_area":1440.5`,
		`"petition_heads":18.5`,
		`"petition_heads":99999999999999999999`,
		`"petition_heads":"18"`,
	} {
		_, err := Parse([]byte(`{"animal":"OWNER_278",` + bad + `}`))
		require.Error(t, err, bad)
	}
}

func TestEachFigureOfAPetitionIsRefusedForAnotherProposer(t *testing.T) {
	t.Parallel()
	want := []string{finding(procedure.Block, "proposer", "联名的人数和面积仅在业主联名提议时填写。")}
	for _, f := range []Form{
		{PetitionHeads: 18},
		{PetitionAllHeads: 90},
		{PetitionArea: "1440"},
		{PetitionAllArea: "7200"},
	} {
		f.Proposer = ByCommittee
		require.Equal(t, want, findingsOf("consent.petition", f.checkProposer(false)), "%+v", f)
	}
}

func TestAWrongProposerIsToldWhoMayPropose(t *testing.T) {
	t.Parallel()
	for kind, want := range map[string]string{
		Owners278: finding(procedure.Block, "proposer",
			"该表决类型可选的提议人：业委会或者物管会；业主联名；居委会；街道办事处、乡镇人民政府。"),
		UnitLift: finding(procedure.Warn, "proposer",
			"该表决类型的提议人一般为：本单元、本楼栋的业主；业委会或者物管会；居委会。请核对，公告将写明所选的提议人。"),
	} {
		found := Form{LegalKind: kind, Proposer: ByGrid}.checkProposer(false)
		require.Equal(t, []string{want}, findingsOf(codeProposer, found))
	}
}

func TestOnlyAJointDecisionNeedsAFifthOfTheOwnersToSign(t *testing.T) {
	t.Parallel()
	f := petition()
	f.PetitionHeads = 2
	require.Equal(t, []string{"consent.petition"}, refusals(f))

	f.LegalKind, f.Rule = UnitLift, "lift.cc278"
	require.Empty(t, refusals(f))
	f.PetitionHeads = f.PetitionAllHeads + 1
	require.Equal(t, []string{"consent.petition"}, refusals(f), "more signers than owners")
}

func TestTheNoticeOfAResidentsVoteNamesTheStreetThatProposedIt(t *testing.T) {
	t.Parallel()
	f := residentsVote("seed75.of_all")
	f.Proposer = ByStreet
	filing, _, err := Intake(communityIn{street: "湖滨街道"}).File(t.Context(), encode(t, f),
		filerIn(procedure.CommunityDirector), time.Time{})
	require.NoError(t, err)
	facts, err := decodeFacts(filing)
	require.NoError(t, err)
	require.Equal(t, "湖滨街道办事处", facts.ProposedBy())
}

// communityIn is a community below the street of that name.
type communityIn struct {
	community
	street string
}

func (c communityIn) Holders(context.Context, procedure.HolderQuery) ([]procedure.Holder, error) {
	return []procedure.Holder{{UnitName: c.street}}, nil
}

func TestTheProposingBodyIsNamed(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		form         string
		organiser    procedure.Role
		street, want string
	}{
		{`{"proposer":"owners_committee","estate":"听雨花园3号楼"}`, procedure.OwnersCommittee, "", "听雨花园业主委员会"},
		{`{"proposer":"owners_committee","host":"听雨物管会"}`, procedure.OwnersCommittee, "", "听雨物管会"},
		{`{"proposer":"owners_committee","estate":"听雨花园","host":"听雨社区"}`, procedure.CommunityDirector, "", "听雨花园业主委员会"},
		{`{"proposer":"owners_committee","committee":"听雨物管会"}`, procedure.CommunityDirector, "", "听雨物管会"},
		{`{"proposer":"residents_committee","host":"听雨物管会"}`, procedure.OwnersCommittee, "", "听雨社区居民委员会"},
		{`{"proposer":"street"}`, procedure.OwnersCommittee, "望潮街道", "望潮街道办事处"},
		{`{"proposer":"street"}`, procedure.OwnersCommittee, "望潮街道办事处", "望潮街道办事处"},
		{`{"proposer":"street"}`, procedure.OwnersCommittee, "青山镇", "青山镇人民政府"},
		{`{"proposer":"residents"}`, procedure.CommunityDirector, "", ""},
	} {
		var form Form
		require.NoError(t, json.Unmarshal([]byte(tc.form), &form))
		who := procedure.Filer{Actor: procedure.Actor{Role: tc.organiser}}
		name, err := intake{communityIn{street: tc.street}}.loadProposerName(t.Context(), form, who,
			"听雨社区", time.Time{})
		require.NoError(t, err)
		require.Equal(t, tc.want, name, tc.form)
	}
}

func TestOnlyANewFilingChangesTheProposerOfItsNotice(t *testing.T) {
	t.Parallel()
	form := good()
	form.Host = "听雨物管会"
	who := procedure.Filer{Actor: procedure.Actor{Unit: "0103", Role: procedure.OwnersCommittee}}
	filing, _, err := intake{community{}}.File(t.Context(), form, who, time.Time{})
	require.NoError(t, err)
	facts, err := decodeFacts(filing)
	require.NoError(t, err)
	require.Equal(t, "提议人：听雨物管会", facts.draftContent(procedure.Posted{What: NoticeVote}).Text)
	names, err := nameChoices(filing)
	require.NoError(t, err)
	require.Equal(t, "听雨物管会", names["proposer"])

	former := procedure.Posted{What: NoticeVote, Text: "提议人：业委会或者物管会。"}
	require.Equal(t, "提议人：业委会或者物管会", facts.draftContent(former).Text, "a correction quotes what was posted")
	corrected := Facts{Proposer: ByStreet, ProposerName: "望潮街道办事处"}
	require.Equal(t, "提议人：望潮街道办事处", corrected.draftContent(former).Text)
	facts.ProposerName = ""
	require.Equal(t, "业委会或者物管会", facts.ProposedBy(), "a running vote replays its notice")
}
