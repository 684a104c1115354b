package checker

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/plaintext"
)

// This file is the entry point for validating a definition before it is published. The checker first looks at each
// setting. It then explores every path ("way") that a case could take through the steps ("lines").

// Proof is the result of Check.
type Proof struct {
	Flaws  []flow.Flaw
	Ways   []flow.Way // a few that together cover every answer; none while there are flaws
	States int        // number of states explored

	// Doubts are the warnings: all from CheckWithDoubts, but from Check only those that its own search met.
	Doubts []flow.Flaw
}

// Check validates a definition: first its completeness, then every path through it. The ways have the
// lines of d.Expand().
func Check(d *flow.Definition) Proof { return checkPaths(d, nil) }

// CheckWithDoubts returns the result of Check and, if there are no flaws, the warnings of Doubts. One search finds
// both, unless Doubts has to guess what answers mean or which of them pay, or tracking effects makes the search too
// large.
func CheckWithDoubts(d *flow.Definition) Proof {
	if d.DeclaresMeanings() && !hasUntickedPayment(d) {
		if proof := checkPaths(d, d); proof.States <= maxStates {
			return proof
		}
	}
	proof := Check(d)
	if len(proof.Flaws) == 0 {
		proof.Doubts = Doubts(d)
	}
	return proof
}

// checkPaths does the work of Check. For source, see checker.source.
func checkPaths(d, source *flow.Definition) Proof {
	c := &checker{d: d}
	c.checkShorthands()
	if len(c.flaws) == 0 {
		c = &checker{d: d.Expand(), source: source}
		c.checkStructure()
	}
	proof := Proof{Flaws: c.flaws}
	if len(c.flaws) == 0 {
		proof = c.explore()
	}
	proof.Flaws, proof.Doubts = d.LocateInSource(proof.Flaws), d.LocateInSource(c.warnings)
	return proof
}

// checker collects the flaws and warnings of a definition.
type checker struct {
	d        *flow.Definition
	source   *flow.Definition // d as its author wrote it; if set, the explorer follows the effects of each path
	borrows  bool             // the meanings in d are those of its template: see Doubts
	flaws    []flow.Flaw
	warnings []flow.Flaw
	at       flow.Flaw // the location being checked; its Message describes the location
	names    []string  // the names that checkName has seen
	vacant   []vacancy

	lineNames map[string]string // the cached results of DisplayName, by line
}

func (c *checker) addFlaw(code, format string, args ...any) {
	c.addAtLocation(&c.flaws, code, format, args...)
}

func (c *checker) addWarning(code, format string, args ...any) {
	c.addAtLocation(&c.warnings, code, format, args...)
}

// addAtLocation appends a message to list with the current location, c.at, unless list has it already.
func (c *checker) addAtLocation(list *[]flow.Flaw, code, format string, args ...any) {
	f := c.at
	f.Code, f.Message = code, fmt.Sprintf(format, args...)
	if c.at.Message != "" {
		f.Message = c.at.Message + "：" + f.Message
	}
	if !slices.Contains(*list, f) {
		*list = append(*list, f)
	}
}

// locateAtLine makes l the location of the flaws and warnings that are added next.
func (c *checker) locateAtLine(l flow.Line) {
	if c.lineNames == nil {
		c.lineNames = map[string]string{}
	}
	name := cached(c.lineNames, l.Name, func() string { return c.d.DisplayName(l.Name) })
	c.at = flow.Flaw{Line: l.Name, Message: name}
}

var prefixPattern = regexp.MustCompile(`^[A-Z]{2,4}$`)

// isReservedName reports whether this package, the workflows or JavaScript objects («constructor»)
// already use the name.
func isReservedName(name string) bool {
	return flow.IsBuiltInPlace(name) || procedure.IsReservedClock(name) ||
		slices.Contains(
			[]string{flow.Onward, flow.Back, flow.OwnClock, flow.Unit, flow.Round, "target", "constructor"},
			name,
		)
}

// checkName adds a flaw for a malformed, reserved or repeated name, and records the name as used.
func (c *checker) checkName(name string) {
	switch {
	case !flow.NamePattern.MatchString(name):
		c.addFlaw("name.invalid", "代码 %.40q 须以小写字母开头，由字母、数字和下划线组成，最多 30 个字符", name)
	case isReservedName(name):
		c.addFlaw("name.reserved", "代码 %s 为系统保留，请更换", name)
	case slices.Contains(c.names, name):
		c.addFlaw("name.twice", "代码 %s 重复", name)
	}
	c.names = append(c.names, name)
}

// requireText adds a flaw if text is blank or fails checkLength with the limit most. what names the
// text in the message.
func (c *checker) requireText(text, what string, most int) {
	if plaintext.IsBlank(text) {
		c.addFlaw("text.missing", "请写明%s", what)
	}
	c.checkLength(text, what, most)
}

// checkLength adds a flaw if text has over most characters, or control characters (newlines pass if most ≥ 500).
// what names the text.
func (c *checker) checkLength(text, what string, most int) {
	switch {
	case utf8.RuneCountInString(text) > most:
		c.addFlaw("text.long", "%s最多 %d 字", what, most)
	case strings.ContainsFunc(text, func(r rune) bool { return unicode.IsControl(r) && (r != '\n' || most < 500) }):
		c.addFlaw("text.long", "%s不得换行", what)
	}
}

// checkBasis adds a flaw unless a legal basis has a text and a known source tag.
func (c *checker) checkBasis(b procedure.Basis) {
	c.requireText(b.Text, "依据", 300)
	if !b.HasKnownTag() {
		c.addFlaw("basis.tag", "请注明依据的核实程度")
	}
}

// checkRole reports whether a stage can be assigned to a role, and adds a flaw if not.
func (c *checker) checkRole(r procedure.Role) bool {
	known := r.Own() || (slices.Contains(procedure.Roles(), r) && !slices.Contains(procedure.SeparatedRoles(), r))
	if !known {
		c.addFlaw("seat.role", "请选择业务办理岗位")
	}
	return known
}

// checkStructure runs every check that does not explore paths: size, texts, posts, form, schedule,
// clocks and each line.
func (c *checker) checkStructure() {
	d := c.d
	if why := d.CheckSize(); why != "" {
		c.addFlaw("size", "%s", why)
		return
	}

	if !flow.IsReadableFormat(d.Format) {
		c.addFlaw("format", "格式版本号须为 1 至 %d", flow.Format)
	}
	c.requireText(d.Name, "事项名称", 20)
	c.checkLength(d.Summary, "简要说明", 120)
	c.requireText(d.Title, "办件标题", 80)
	c.checkLength(d.Duration, "办理时长", 120)
	c.checkLength(d.Retained, "保密字段长期保存的依据", 120)
	c.checkLength(d.Appeal, "救济途径", 200)
	if strings.ContainsAny(d.Appeal, "{}") {
		c.addFlaw("text.unknown", "救济途径须为固定文本，不得包含花括号")
	}

	for _, thing := range d.Prepare {
		c.requireText(thing, "所需材料", 80)
	}
	if !prefixPattern.MatchString(d.Prefix) {
		c.addFlaw("prefix", "编号前缀须为 2 至 4 个大写字母")
	}
	if len(d.Starts) == 0 {
		c.addFlaw("seat.role", "请选择发起岗位")
	}

	for _, r := range d.Starts {
		if !r.IsAllStaff() {
			c.checkRole(r)
		}
	}

	c.checkStreet()
	if d.Pauses != "" {
		c.checkRole(d.Pauses)
	}
	c.checkForm()
	c.checkUrgentAndReopen()
	c.checkTriage()
	c.checkSchedule()
	c.at = flow.Flaw{Message: "超期上报"}
	c.checkSuperior(d.Above)
	for _, clock := range d.Clocks {
		c.at = flow.Flaw{Clock: clock.Name, Message: "时限「" + clock.Title + "」"}
		c.checkClock(clock)
	}

	c.checkList(d.Order, listContext{tasks: 1})
	c.at = flow.Flaw{}
	if !d.HasLine(func(l *flow.Line) bool { return l.Ask != nil }) {
		c.addFlaw("order.empty", "请至少设置一个环节")
	}
}

// checkClock checks a clock's name, texts, legal basis, periods and the post that is told when it is overdue.
func (c *checker) checkClock(clock flow.Clock) {
	c.checkName(clock.Name)
	c.requireText(clock.Title, "时限名称", 20)
	c.checkBasis(clock.Basis)
	c.checkPeriods(clock.Within)

	switch from := c.d.Field(clock.From); {
	case clock.From == "":
	case !c.isDateField(clock.From) || len(from.Only) > 0 || c.d.InLane(from.At):
		c.addFlaw("clock.from", "起算日期须为非保密的日期字段，且不得在同时办理或定期办理的环节中填写")
	case slices.ContainsFunc(clock.Within, func(p flow.Period) bool { return p.Unit == calendar.Hour }):
		c.addFlaw("clock.from", "按小时计算的时限不得从指定日期起算")
	}

	until := c.d.Field(clock.Until)
	if clock.Until != "" &&
		(clock.From != "" || !c.isDateField(clock.Until) || until.At != "" || !until.Optional || len(until.Only) > 0) {
		c.addFlaw("clock.until", "截止日期须为发起时选填的非保密日期字段，且不得与起算日期同时设置")
	}

	c.checkLength(clock.Lapses, "失效说明", 200)
	if clock.Late != nil {
		c.checkPlacedWho(clock.Late.Who)
		c.requireText(clock.Late.Why, "督办说明", 200)
	}
}

// checkPeriods checks the lengths and conditions of alternative periods. The last period, and no other, must
// have no condition.
func (c *checker) checkPeriods(all []flow.Period) {
	if len(all) == 0 || len(all[len(all)-1].When) > 0 {
		c.addFlaw("wait.undated", "请在末尾添加一项不设条件的默认期限")
	}
	for i, p := range all {
		if p.N < 1 || p.Length().Validate() != nil ||
			p.N > map[calendar.Unit]int{
				calendar.Hour:    720,
				calendar.Day:     1830,
				calendar.Workday: 500,
				calendar.Month:   60,
				calendar.Year:    5,
			}[p.Unit] {
			c.addFlaw("period", "期限的数值不得小于 1，最长 720 小时、500 个工作日或 5 年")
		}
		if len(p.When) == 0 && i < len(all)-1 {
			c.addFlaw("period", "未设条件的期限须排在最后")
		}
		c.checkTests(p.When)
	}
}

// checkPeriod adds a flaw if a single period is too short or too long, or has a condition.
func (c *checker) checkPeriod(p flow.Period) { c.checkPeriods([]flow.Period{p}) }

// possibleValues returns the values that a test may compare a field or a line's answer with.
func possibleValues(d *flow.Definition, name string) (all []string) {
	f, l := d.Field(name), d.Line(name)
	switch {
	case f != nil && f.Type == procedure.FieldYes:
		return []string{flow.Yes}
	case f != nil && f.HasChoices():
		for _, c := range f.Choices {
			all = append(all, c.Title)
			if c.Group != "" {
				all = append(all, c.Group)
			}
		}
	case l != nil && l.Open != nil:
		return []string{string(procedure.Completed), string(procedure.Rejected)}
	case l != nil && l.Ask != nil:
		all = []string{string(procedure.Silent), string(procedure.Return)}
		for _, a := range l.Ask.Answers {
			all = append(all, string(a.Answer))
		}
	}
	return all
}

// checkPlacedWho adds a flaw unless w is a post that can exist in the filing unit, the district, or the case's
// streets or communities.
func (c *checker) checkPlacedWho(w flow.Who) {
	if !flow.IsBuiltInPlace(w.At) {
		c.addFlaw("seat.nobody", "请选择发起单位、所在社区、所在街道或全区")
		return
	}
	c.checkWho(w, listContext{})
}

// checkWho adds a flaw if the assignee w has an invalid role, names units or a person wrongly, or has a
// role that cannot exist in the units that w.At selects. If an answer assigns the case to w (派单), the
// role is left to checkNaming.
func (c *checker) checkWho(w flow.Who, in listContext) {
	c.checkNamedHolders(w)
	if w.Leader != "" {
		c.addFlaw("seat.leader", "仅按顺序办理的环节可交由发起人的科室负责人或分管领导办理，此处请选择岗位")
		return
	}
	if w.IsFiler() {
		c.checkFilerAsHolder(in)
		return
	}
	if c.d.FindNaming(w.At) != nil {
		return
	}

	if w.Role.IsOffice() {
		c.checkOffice(w)
	} else if !c.checkRole(w.Role) {
		return
	}

	starters := func(levels ...procedure.Level) bool {
		return !slices.ContainsFunc(c.d.Starts, func(r procedure.Role) bool {
			return !slices.Contains(levels, r.Level())
		})
	}

	level := w.Role.Level()
	f := c.d.Field(w.At)
	there := false
	switch where := procedure.Where(w.At); {
	case where == procedure.AtDistrict:
		there = true
	case where == procedure.AtInitiator:
		there = starters(level) && (!c.d.Public || (level == c.d.ResidentsLevel() && len(c.d.Discreet) == 0))
	case where == procedure.AtCommunities:
		there = level == procedure.Community &&
			(c.d.ConcernedLevel() == level || (c.d.Concerned == "" && !c.d.Public && starters(level)))
	case where == procedure.AtStreets:
		there = level == procedure.Street && (c.d.Concerned != "" || starters(procedure.Community, procedure.Street))
	case w.At == flow.Unit:
		there = in.each != nil && in.each.Level == level
	case f != nil:
		there = f.Type == procedure.FieldUnit && f.Level == level
	}

	if !there {
		c.addFlaw("seat.nobody", "未找到%s：%s是%s的岗位", c.d.DescribeWho(w), c.d.PostTitle(w.Role), level.Title())
	}
}

// CheckVacancies returns a flaw for each vacant post that a line or the filing needs. held reports whether a
// role has a holder.
func CheckVacancies(d *flow.Definition, held func(procedure.Role) bool) []flow.Flaw {
	c, where := &checker{d: d}, cmp.Or(d.Street, &flow.NamedUnit{Name: "本区"}).Name
	lacksFiler := !slices.ContainsFunc(d.Starts, held) && !slices.ContainsFunc(d.Starts, procedure.Role.IsAllStaff)
	for _, l := range d.Lines() {
		who := l.Assignee()
		if who == nil || who.IsFiler() {
			continue
		}
		seat := d.Seat(*who)
		role := seat.Role
		mayHaveNoUnit := seat.Where == procedure.AtDistrict && !seat.EveryUnit
		headActs := l.Ask != nil && !mayHaveNoUnit && d.FallsToHead(l.Ask) && slices.ContainsFunc(role.Heads(), held)
		if !held(role) && !headActs {
			c.locateAtLine(*l)
			c.addVacancy(&c.flaws, "seat.vacant", "%s尚无人担任%s，请先设置任职或更换岗位",
				where, d.PostTitle(role))
			lacksFiler = lacksFiler && !slices.Contains(d.Starts, role) // one appointment solves both
		}
	}

	if lacksFiler {
		c.at = flow.Flaw{}
		c.addFlaw("seat.vacant", "%s尚无人担任发起岗位，请先设置任职", where)
	}
	return c.flaws
}
