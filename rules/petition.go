package rules

import "fmt"

// Petition is a proposal that owners have signed together (业主联名提议). It holds the weight of the signers
// and of all owners.
type Petition struct {
	Signed Weight `json:"signed"`
	All    Weight `json:"all"`
}

// PetitionVerdict says whether enough owners support a petition.
type PetitionVerdict struct {
	Heads bool   // enough of the owners
	Area  bool   // enough of the area
	Met   bool   // enough for a proposal
	Text  string // the figures in Chinese, with what is wanted
}

// Judge reports whether the signers make up one fifth of the owners and of the area (业主大会和业主委员会指导规则:
// 占总人数和专有部分面积 20% 以上). If either is set, one of the two is enough, as in 四川. It refuses impossible
// numbers with CodePetition.
func (p Petition) Judge(either bool) (PetitionVerdict, error) {
	for _, m := range []struct {
		name        string
		part, whole int64
	}{
		{name: "人数", part: p.Signed.Heads, whole: p.All.Heads},
		{name: "面积", part: p.Signed.Area, whole: p.All.Area},
	} {
		switch {
		case m.whole <= 0:
			return PetitionVerdict{}, newError(CodePetition, "全体业主的%s须大于零", m.name)
		case m.part < 0:
			return PetitionVerdict{}, newError(CodePetition, "联名业主的%s不能小于零", m.name)
		case m.part > m.whole:
			return PetitionVerdict{}, newError(CodePetition, "联名业主的%s多于全体业主", m.name)
		}
	}

	v := PetitionVerdict{
		Heads: AtLeast1of5.OK(p.Signed.Heads, p.All.Heads),
		Area:  AtLeast1of5.OK(p.Signed.Area, p.All.Area),
	}
	v.Met = (v.Heads && v.Area) || (either && (v.Heads || v.Area))
	want := "人数和面积均须达到 20%"
	if either {
		want = "人数或面积任一项达到 20% 即可"
	}

	v.Text = fmt.Sprintf(
		"联名 %s 人，占 %s 人的 %s，%s；联名面积 %s 平方米，占 %s 平方米的 %s，%s。%s。",
		Thousands(p.Signed.Heads),
		Thousands(p.All.Heads),
		formatShare(Heads, p.Signed.Heads, p.All.Heads),
		describeFifth(v.Heads),
		formatArea(p.Signed.Area),
		formatArea(p.All.Area),
		formatShare(Area, p.Signed.Area, p.All.Area),
		describeFifth(v.Area),
		want,
	)

	return v, nil
}

// describeFifth says in Chinese whether a share has reached 20%.
func describeFifth(met bool) string {
	if met {
		return "达到 20%"
	}
	return "不足 20%"
}

// String formats the signers for a notice: 18 人（全体 90 人）、1,440.00 平方米（全体 7,200.00 平方米）.
func (p Petition) String() string {
	return fmt.Sprintf("%s 人（全体 %s 人）、%s 平方米（全体 %s 平方米）",
		Thousands(p.Signed.Heads), Thousands(p.All.Heads), formatArea(p.Signed.Area), formatArea(p.All.Area))
}
