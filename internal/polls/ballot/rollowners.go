package ballot

import (
	"slices"
	"strings"

	"gongzhi/internal/roll"
	"gongzhi/rules"
	"gongzhi/rules/identity"
	"gongzhi/rules/pattern"
)

// This step of a roll import reads who owns the property in one row of the spreadsheet. A cell may list several joint
// owners.

const maxOwners = 100

// shareInName matches a share written inside a name: 张三（50%）.
var shareInName = pattern.MustCompile(`[0-9][%％]`)

// readOwners reads the owners' names, ids, ages and shares into the draft, and rejects the row if they are invalid or
// do not match in number. An unsold home needs no name: it is the developer's.
func (r rowReader) readOwners() {
	switch text := r.fieldText(fieldNames); {
	case r.draft.line.Developer && (text == "" || text == unsoldName):
		return
	case text == unsoldName:
		r.reject(fieldNames, "不是有效姓名；尚未售出的，请在“建设单位所有”列填写“是”")
		return
	case shareInName.MatchString(text):
		r.reject(fieldNames, "含有份额，请将份额填入“份额”列")
		return
	case r.require(fieldNames) == "":
		return
	}

	numbers, why := identity.ReadIdentifying(r.fieldText(fieldIDs))
	shares := r.readShareTexts()
	names := []string{r.fieldText(fieldNames)}
	// The names of a household stay in one text, unless each has an identity number of its own.
	if r.Counting == rules.ByOwner || (r.Counting == rules.ByHousehold && len(numbers) > 1) {
		var more []string
		names, more = identity.ReadNames(names[0], max(len(numbers), len(shares)))
		if more != nil && r.AskSeveral(r.draft.row, r.at[fieldNames], more) {
			names = more
		}
	}

	if len(shares) == 1 && strings.HasPrefix(shares[0], "各") { // 各占二分之一
		shares = slices.Repeat(shares, min(len(names), maxOwners))
	}
	if slices.Contains(names, "") {
		r.reject(fieldNames, "分号之间缺少姓名，请补填或删除多余的分号")
		return
	}
	if len(names) > maxOwners {
		r.reject(fieldNames, "超过 %d 人", maxOwners)
		return
	}

	owners := make([]Owner, len(names))
	for i, name := range names {
		owners[i].Name = name
	}

	r.draft.line.Owners, r.draft.numbers = owners, make([]identity.Number, len(names))
	switch {
	case why != "":
		r.reject(fieldIDs, "%s", why)
	case len(numbers) == len(names):
		for i, n := range numbers {
			owners[i].ID, r.draft.numbers[i] = n.Shown(), n
		}
	case len(numbers) > 0:
		r.reject(fieldIDs, "填有 %d 个号码，与业主人数（%d 名）不一致；多人之间请用分号隔开", len(numbers), len(names))
	}

	r.readAges()
	if len(numbers) == 0 {
		r.draft.numbers = nil
	}
	if len(shares) == len(names) {
		r.readShares(owners, shares)
	} else if len(shares) > 0 {
		r.reject(fieldShares, "填有 %d 项份额，与业主人数（%d 名）不一致", len(shares), len(names))
	}

	for i, o := range owners {
		for j, earlier := range owners[:i] {
			if identity.SameName(earlier.Name, o.Name) && r.draft.number(j) == r.draft.number(i) {
				r.reject(fieldNames, "“%s”重复", o.Name)
				return
			}
		}
	}
}

// needsNumbers reports whether identity numbers are needed to tell if a person on the line l is also on another line.
// They are never needed when households vote, because each household has a vote whoever represents it.
func (ch *checker) needsNumbers(l Line) bool {
	return ch.Counting == rules.ByResident || (ch.Counting == rules.ByOwner && l.Buyer == "" && !isVotedByDeveloper(l))
}

// readAges sets in the draft when each owner comes of age, from the identity numbers. The columns for birth and age are
// used only for a single owner.
func (r rowReader) readAges() {
	d := r.draft
	d.adult = make([]roll.Adulthood, len(d.numbers))
	for i, n := range d.numbers {
		d.adult[i] = roll.AdulthoodOf(n)
	}
	if len(d.numbers) == 1 {
		d.adult[0] = roll.ReadAdulthood(d.row, d.numbers[0], r.at[fieldBorn], r.at[fieldAge], r.Day)
	}
	if !slices.ContainsFunc(d.adult, func(a roll.Adulthood) bool { return a.Last.After(r.Day) }) {
		d.adult = nil
	}
}

// checkOwnership rejects a row whose owners contradict 持有方式, or whose joint owners name an outsider to vote.
func (r rowReader) checkOwnership() {
	l := r.draft.line
	if len(l.Owners) == 0 {
		return
	}

	joint := len(l.Owners) > 1
	switch r.fieldText(fieldHolding) {
	case "单独":
		if joint {
			r.reject(fieldHolding, "持有方式为单独所有，但有 %d 名业主", len(l.Owners))
		}
	case "共同":
		if !joint {
			r.reject(fieldHolding, "持有方式为共同共有，但仅有一名业主")
		}
	case "按份":
		if !joint || l.Owners[0].Den == 0 {
			r.reject(fieldHolding, "按份共有须有两名以上业主，并填写份额")
		}
	}

	named := func(o Owner) bool { return identity.SameName(o.Name, l.Voter) }
	if len(l.Owners) > 1 && l.Voter != "" && !slices.ContainsFunc(l.Owners, named) {
		r.reject(fieldVoter, "不是该房屋的业主")
	}
}

// isVotedByDeveloper reports whether the developer votes for a unit: it is unsold, or sold and not yet delivered
// (最高法建筑物区分所有权解释第九条).
func isVotedByDeveloper(l Line) bool { return l.Developer || !l.Delivered }

func hasAllOwnerIDs(l Line) bool {
	return !slices.ContainsFunc(l.Owners, func(o Owner) bool { return o.ID == "" })
}
