package consent

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file checks who proposes a vote and, if home owners petition for it, whether enough of them have signed.

// Who proposes a vote.
const (
	ByCommittee  = "owners_committee"    // 业委会、物管会
	ByResidents  = "residents_committee" // 居委会
	ByPetition   = "owners_petition"     // 业主联名
	ByStreet     = "street"              // 街道
	ByUnitOwners = "unit_owners"         // 单元、楼栋的业主
	ByPeople     = "residents"           // 居民、居民小组
	ByGrid       = "grid"                // 网格
	ByLocalUnit  = "local_unit"          // 驻区单位
)

var proposers = map[string]string{
	ByCommittee:  "业委会或者物管会",
	ByResidents:  "居委会",
	ByPetition:   "业主联名",
	ByStreet:     "街道办事处、乡镇人民政府",
	ByUnitOwners: "本单元、本楼栋的业主",
	ByPeople:     "居民、居民小组",
	ByGrid:       "网格",
	ByLocalUnit:  "驻区单位",
}

// codeProposer is the code of the findings on who proposes.
const codeProposer = "consent.proposer"

// usualProposers lists who proposes a vote of each legal kind. For owners it follows the national guidelines
// (指导规则), and the residents' committee steps in where there is no owners' committee. Only that list is binding. For
// residents it follows how topics are collected from them (议题征集). For a lift it names those with a direct interest.
var usualProposers = map[string][]string{
	Owners278: {ByCommittee, ByPetition, ByResidents, ByStreet},
	Resident:  {ByResidents, ByPeople, ByGrid, ByLocalUnit},
	UnitLift:  {ByUnitOwners, ByCommittee, ByResidents},
}

// maxPetitionArea is the largest area of all owners together, in 0.01 m²: a hundred of the largest units
// that a roll takes.
const maxPetitionArea = 100_000_000_000

// parsePetition returns the head counts and areas of a petition's signers and of all owners, and a finding for
// each invalid value.
func (f Form) parsePetition() (p rules.Petition, faults procedure.Findings) {
	for _, n := range []struct {
		field, name string
		value       int64
		into        *int64
	}{
		{field: "petition_heads", name: "联名业主人数", value: f.PetitionHeads, into: &p.Signed.Heads},
		{field: "petition_all_heads", name: "全体业主人数", value: f.PetitionAllHeads, into: &p.All.Heads},
	} {
		*n.into = n.value
		if n.value <= 0 {
			faults.Block("consent.petition", n.field, "业主联名提议，请填写%s，须大于零。", n.name)
		}
	}
	for _, a := range []struct {
		field, name, text string
		into              *int64
	}{
		{field: "petition_area", name: "联名业主的专有部分面积", text: f.PetitionArea, into: &p.Signed.Area},
		{field: "petition_all_area", name: "全体业主的专有部分面积", text: f.PetitionAllArea, into: &p.All.Area},
	} {
		if a.text == "" {
			faults.Block("consent.petition", a.field, "业主联名提议，请填写%s。", a.name)
			continue
		}
		why := ""
		if *a.into, why = rules.ParseArea(a.text, maxPetitionArea); why != "" {
			faults.Block("consent.petition", a.field, "%s：%s。", a.name, why)
		}
	}
	return p, faults
}

// checkProposer checks that the proposer is a usual one for this kind of vote, and that an owners' petition has enough
// signers. either means that the petition needs only the required share of owners or of area, not both.
func (f Form) checkProposer(either bool) (out procedure.Findings) {
	if proposers[f.Proposer] == "" {
		out.Block(codeProposer, "proposer", "请选择提议人。")
		return out
	}

	if usual := usualProposers[f.LegalKind]; usual != nil && !slices.Contains(usual, f.Proposer) {
		names := strings.Join(slicex.Map(usual, func(by string) string { return proposers[by] }), "；")
		if f.LegalKind == Owners278 {
			out.Block(codeProposer, "proposer", "该表决类型可选的提议人：%s。", names)
			return out
		}
		out.Warn(codeProposer, "proposer", "该表决类型的提议人一般为：%s。请核对，公告将写明所选的提议人。", names)
	}

	return append(out, f.checkPetition(either)...)
}

// checkPetition checks the numbers of an owners' petition. Only a joint decision of owners needs a share of signers.
func (f Form) checkPetition(either bool) (out procedure.Findings) {
	const code = "consent.petition"
	if f.Proposer != ByPetition {
		if f.PetitionHeads != 0 || f.PetitionAllHeads != 0 || f.PetitionArea != "" || f.PetitionAllArea != "" {
			out.Block(code, "proposer", "联名的人数和面积仅在业主联名提议时填写。")
		}
		return out
	}

	p, faults := f.parsePetition()
	if len(faults) > 0 {
		return faults
	}

	v, err := p.Judge(either)
	const source = "依据：业主大会和业主委员会指导规则（建房〔2009〕274号）。"
	switch {
	case err != nil:
		out.Block(code, "petition_heads", "%s。", err)
	case f.LegalKind != Owners278: // any share of signers is enough
	case v.Met:
		out.Fine(code, "petition_heads", "%s", v.Text+source)
	case v.Heads:
		out.Block(code, "petition_area", "%s", v.Text+source)
	default:
		out.Block(code, "petition_heads", "%s", v.Text+source)
	}
	return out
}

// ProposedBy returns the proposer as a notice names them.
func (f Facts) ProposedBy() string {
	if f.Petition != nil {
		return proposers[f.Proposer] + "，" + f.Petition.String()
	}
	return cmp.Or(f.ProposerName, proposers[f.Proposer])
}

// committeeName returns the name of the owners' committee that proposes a vote which a post organises.
func (f Form) committeeName(organiser procedure.Role) string {
	if organiser != procedure.OwnersCommittee { // another body signs the notices
		f.Host = ""
	}
	return cmp.Or(strings.TrimSpace(f.Committee), f.HostName("", procedure.OwnersCommittee))
}

// governmentOf returns the name of the office that governs a street, town or township.
func governmentOf(place string) string {
	switch {
	case strings.HasSuffix(place, "街道"):
		return place + "办事处"
	case strings.HasSuffix(place, "镇"), strings.HasSuffix(place, "乡"):
		return place + "人民政府"
	}
	return place
}

// nameChoices returns, by field of the form, the stored name of the body for which its choice stands.
func nameChoices(filed procedure.Filing) (map[string]string, error) {
	f, err := decodeFacts(filed)
	return map[string]string{"proposer": f.ProposerName}, err
}
