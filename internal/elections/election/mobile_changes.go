package election

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// A mobile box (流动票箱) is a ballot box that is carried to voters who cannot come to a polling station. This file
// handles changes after its voters were announced: it gains those who are added, and loses those who are removed from
// the roll (the list of voters).

// AddMobileVoters is the optional step that adds voters to the published mobile boxes. The official need not write a
// reason, because the reason is somebody's health.
var AddMobileVoters = procedure.Stage{
	Name:        "add_mobile_voters",
	Title:       "增加流动票箱选民",
	Segment:     "投票",
	Does:        "在流动票箱所在行添加选民（此前仅填写人数的，调增人数）；补充公告仅公布人数",
	Shows:       []string{"day", "hours"},
	Undated:     "有选民申请时办理，与委托投票同日截止",
	Basis:       PlatformBasis("委托登记期间，可以增加流动票箱选民并公告"),
	Seat:        organisers,
	EscalateTo:  street,
	RecusalRule: candidatesRecuse,
	Editing:     procedure.Editing{EditsForm: true, Writes: []string{"stations", "added"}},
	Optional:    true,
	Binding:     true,
	Options:     withoutOpinion(procedure.AmendmentOptions("公布补充公告")),
	Amends: &procedure.Amendment{
		During: []string{Proxies.Name, WaitProxies},
		Closed: "仅可在投票安排公布后、委托投票截止前增加。此后仍有选民无法到投票站的，请办理「" + AddStation.Title +
			"」，另设一个流动票箱",
	},
}

// refuseWithoutMobileBox refuses AddMobileVoters in a case that has no mobile box.
func (i Shared) refuseWithoutMobileBox(
	ctx context.Context, number string,
) (map[procedure.Answer]*procedure.Error, error) {
	stations, err := i.readStations(ctx, number)
	if err != nil || slices.ContainsFunc(stations, func(s Station) bool { return s.Mobile > 0 }) {
		return nil, err
	}
	refusal := procedure.Conflictf(codeMobileVoter, "本次选举未设流动票箱。如需设置，请办理「%s」。", AddStation.Title)
	return map[procedure.Answer]*procedure.Error{procedure.Submit: refusal}, nil
}

// readStations returns the announced and the added stations of a case.
func (i Shared) readStations(ctx context.Context, number string) ([]Station, error) {
	filed, err := i.Filed(ctx, number)
	if filed == nil {
		return nil, err
	}
	f := readForm(filed.Form)
	return f.AllStations(f.Stations), err
}

// checkOnlyBoxesGrow blocks every change of the stations but further voters of a mobile box. A
// correction may change more.
func (ch *checker) checkOnlyBoxesGrow(h *history) {
	if ch.past {
		return
	}

	before := h.recorded.AllStations(h.recorded.Stations)
	for at, is := range ch.form.Stations[:min(len(before), len(ch.form.Stations))] {
		if was := before[at]; is.Name == "" || (is.Place == "" && was.Place != "") {
			ch.Block("form.required", "stations", "请保留%s的名称和地点", was.Name)
			return
		}
	}

	isSameStation := func(was, is Station) bool {
		isSameKind := (was.Mobile > 0) == (is.Mobile > 0)
		return isSameKind &&
			was.Name == is.Name &&
			was.Place == is.Place &&
			was.Why == is.Why &&
			slices.Equal(was.Groups, is.Groups)
	}
	if !slices.EqualFunc(before, ch.form.Stations, isSameStation) {
		ch.Block(codeMobileVoter, "stations",
			"此处仅可为已有的流动票箱增加选民。如需增设票箱，请办理「%s」；其他内容有误的，请点击「更正」",
			AddStation.Title)
		return
	}

	for at, is := range ch.form.Stations {
		if is.Mobile < before[at].Mobile || len(except(before[at].Voters, is.Voters)) > 0 {
			ch.Block(codeMobileVoter, "stations",
				"请保留%s原有的选民：已除名的不再计入人数，能够到场的可直接到投票站领票", is.Name)
		}
		if is.Mobile > ch.form.Voters {
			ch.Block(codeMobileVoter, "stations", "%s的人数不得多于选民名单上的 %d 人", is.Name, ch.form.Voters)
		}
	}

	ch.checkNumbersGrow(before)
}

// checkNumbersGrow checks that each mobile box's number of voters has grown by at least the number of newly
// named voters, because a box with more ballots than that number is left out of the count. It also blocks a
// form that changes nothing.
func (ch *checker) checkNumbersGrow(before []Station) {
	isChanged := false
	for at, is := range ch.form.Stations {
		was := before[at]
		named := int64(len(except(is.Voters, was.Voters)))
		isChanged = isChanged || named > 0 || is.Mobile != was.Mobile
		if named == 0 || is.Mobile >= was.Mobile+named {
			continue
		}
		report := ch.Block
		if is.Mobile > was.Mobile { // some of the names may be those of voters who were announced only by their number
			report = ch.Warn
		}
		report(codeMobileVoter, "stations",
			"%s原公布 %d 人，本次添加 %d 人。如均为新增选民，请将「流动投票登记人数」改为 %d",
			is.Name, was.Mobile, named, was.Mobile+named)
	}
	if !isChanged {
		ch.Block(codeMobileVoter, "stations", "尚未增加选民。请在流动票箱所在行添加选民或调增人数")
	}
}

// mobileSupplement returns the notice of AddMobileVoters.
func (f Facts) mobileSupplement() procedure.Posted {
	text := "另有部分无法到投票站的选民登记使用流动票箱。"
	for _, box := range f.MobileBoxes {
		text += fmt.Sprintf("%s现有选民 %d 人。", box.Name, box.MobileVoters())
	}
	return f.Heading().organisersNotice(NoticeMobileAdded, "流动票箱补充公告", text+"其他安排不变。")
}

// listMobileBoxes returns the mobile boxes, each with the number of its named voters who are no longer on the roll.
func (f Form) listMobileBoxes(ctx context.Context, r Records, number string) (boxes []elections.Station, err error) {
	for _, s := range f.Stations {
		if s.Mobile == 0 {
			continue
		}
		struck, err := f.countStruck(ctx, r, number, s.Voters)
		if err != nil {
			return nil, err
		}
		boxes = append(boxes, elections.Station{Name: s.Name, Mobile: s.Mobile, Struck: int64(struck)})
	}
	return boxes, nil
}

// countStruck returns how many of the named voters are missing from an imported roll, or were struck off one on paper.
func (f Form) countStruck(ctx context.Context, r Records, number string, names []string) (int, error) {
	imported, err := r.VotersOn(ctx, number)
	if err != nil {
		return 0, err
	}
	if imported == 0 {
		return slicex.Count(names, f.isStruckOnPaper), nil
	}
	lines, err := r.Namesakes(ctx, number, names)
	return slicex.Count(names, func(name string) bool { return !isVoterAmong(lines, name) }), err
}

// isStruckOnPaper reports whether a named voter of a mobile box was struck off a roll that is kept on paper.
func (f Form) isStruckOnPaper(name string) bool {
	lines := slicex.Map(f.StruckVoters, func(v StruckVoter) elections.RollLine {
		return elections.RollLine{No: elections.RollNumber(v.No), Name: v.Name}
	})
	return isVoterAmong(lines, name)
}

func isVoterAmong(lines []elections.RollLine, name string) bool {
	return slices.ContainsFunc(lines, elections.Place{Voters: []string{name}}.Names)
}

// readMobileBoxes implements elections.Hooks.MobileBoxes.
func (i Shared) readMobileBoxes(ctx context.Context, number string, raw []byte) ([]elections.Station, error) {
	f, err := i.parse(raw)
	if err != nil {
		return nil, err
	}
	return f.listMobileBoxes(ctx, i, number)
}
