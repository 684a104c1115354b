package ballot

import (
	"gongzhi/internal/identity"
	"gongzhi/rules"
)

// compareJoined finds homes that stand in the roll by themselves and as a part of a larger one: 102 beside 101/102. Their area would count
// twice.
func (k *checker) compareJoined() {
	type home struct {
		key     string
		parking bool
	}
	type part struct {
		draft int
		room  string
		place identity.Place
	}
	joined := map[home]part{} // the first of each
	same := func(i int, p identity.Place, other part) bool {
		its, known := other.place.Level()
		level, also := p.Level()
		return i != other.draft && (!known || !also || level == its) && k.drafts[i].line.Code != k.drafts[other.draft].line.Code
	}
	for i := range k.drafts {
		d := &k.drafts[i]
		whole := place(d.line)
		if d.line.Building == "" {
			continue
		}
		for _, p := range whole.Rooms() {
			at := home{p.Key(), d.line.Use == rules.Parking}
			other, there := joined[at]
			if !there {
				joined[at] = part{i, p.Room, p}
			} else if same(i, p, other) && place(k.drafts[other.draft].line).Key() != whole.Key() { // else it is blamed already
				k.blame(d, fieldRoom, d.line.Room, "其中的“%s”，%s的“%s”里已经有了", shorten(p.Room), k.drafts[other.draft].at(), shorten(place(k.drafts[other.draft].line).Room))
				break
			}
		}
	}
	if len(joined) == 0 {
		return
	}
	for i := range k.drafts {
		d := &k.drafts[i]
		p := place(d.line)
		other, there := joined[home{p.Key(), d.line.Use == rules.Parking}]
		if !there || d.line.Building == "" || !same(i, p, other) {
			continue
		}
		if larger := &k.drafts[other.draft]; other.draft > i {
			k.blame(larger, fieldRoom, larger.line.Room, "其中的“%s”，%s已经有了", shorten(other.room), d.at())
		} else {
			k.blame(d, fieldRoom, d.line.Room, "%s的“%s”里已经有了", larger.at(), shorten(place(larger.line).Room))
		}
	}
}
