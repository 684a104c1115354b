package storetest

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
)

// Everything sees every case.
var Everything = record.Scope{{Everything: true}}

// AppendAll appends those events of a script that are not stored yet.
func AppendAll(t *testing.T, b Bundle, s *Script) {
	t.Helper()
	head, err := b.Append(t.Context(), s.Number, s.Events)
	require.NoError(t, err)
	require.EqualValues(t, len(s.Events), head)
}

// Filing returns a filing of the Initiator, to be stored under a command id.
func Filing(id string) record.StartCase {
	c := record.Command{Request: "digest of " + id}
	c.ID = id
	c.Action = procedure.ActStart
	c.Actor = Initiator
	c.At = Now.UTC()

	c.Filing = &procedure.Filing{
		Kind:      Kind,
		Version:   1,
		District:  "XW",
		Initiator: Initiator,
		Clock:     procedure.RealClock(),
	}
	return record.StartCase{
		Command: c,
		Prefix:  "ZR",
		Title:   "养老服务统计表",
		Form:    json.RawMessage(`{"b": 2, "a": "统计表"}`),
	}
}

// Submit stores a command.
func Submit(t *testing.T, b Bundle, c record.Command) {
	t.Helper()
	_, _, err := b.SubmitCommand(t.Context(), c)
	require.NoError(t, err)
}

// SaveUsers creates accounts without posts.
func SaveUsers(t *testing.T, b Bundle, ids ...string) {
	t.Helper()
	for _, id := range ids {
		require.NoError(t, b.CreateUser(t.Context(), record.User{ID: id, Name: "示例-" + id}, "hash of "+id))
	}
}

// Partners is the title of the register in tests.
const Partners = "驻区单位"

// PartnersRow returns an entry of the register Partners.
func PartnersRow(state string) procedure.Registered {
	return procedure.Registered{
		Register: Partners,
		State:    state,
		Columns: []procedure.Column{
			{Title: "单位名称", Field: "name", Type: procedure.FieldText},
			{Title: "联系人", Field: "contact", Type: procedure.FieldText},
			{Title: "经费", Field: "fund", Type: procedure.FieldMoney},
		},
	}
}

// File files a case of a unit with a form, and begins its record at a moment.
func File(
	tb testing.TB, s *stores.Store, kind procedure.Kind, district, unit string, at time.Time, form string,
) *Script {
	tb.Helper()
	by := procedure.Actor{User: "u-" + unit, Name: "示例-经办", Unit: unit, Role: procedure.CommunityDirector}
	start := Filing(strings.Join([]string{string(kind), unit, at.Format(time.RFC3339)}, "/"))
	start.Command.Actor = by
	start.Title = "结对共建"
	start.Form = json.RawMessage(form)

	start.Command.Filing = &procedure.Filing{
		Kind:      kind,
		Version:   1,
		District:  district,
		Initiator: by,
		Clock:     procedure.RealClock(),
	}

	filed, _, err := s.StartCase(tb.Context(), start)
	require.NoError(tb, err)
	script := &Script{Number: filed.Case, Next: at}
	return script.Add(procedure.CaseStarted, by, "", procedure.Started{Filing: *start.Command.Filing})
}

// SaveTree makes two cities; district XW with two streets and two communities, and its department and offices.
func SaveTree(t *testing.T, b Bundle) {
	t.Helper()
	for _, u := range []record.Unit{
		{Code: "T", Name: "示例市", Level: procedure.City, Path: "/T/"},
		{Code: "XW", Name: "示例区", Level: procedure.District, Parent: "T", Path: "/T/XW/"},
		{Code: "XW-CZ", Name: "示例区财政局", Level: procedure.Department, Parent: "XW", Path: "/T/XW/XW-CZ/"},
		{Code: "XW-BG", Name: "示例区准入办", Level: procedure.Department, Parent: "XW", Path: "/T/XW/XW-BG/"},
		{Code: "XW-GV", Name: "示例区政府", Level: procedure.Department, Parent: "XW", Path: "/T/XW/XW-GV/"},
		{Code: "XW-01", Name: "梧桐里街道办事处", Level: procedure.Street, Parent: "XW", Path: "/T/XW/XW-01/"},
		{Code: "XW-02", Name: "石板桥街道办事处", Level: procedure.Street, Parent: "XW", Path: "/T/XW/XW-02/"},
		{Code: "0101", Name: "桂花社区", Level: procedure.Community, Parent: "XW-01", Path: "/T/XW/XW-01/0101/"},
		{Code: "0102", Name: "银杏社区", Level: procedure.Community, Parent: "XW-01", Path: "/T/XW/XW-01/0102/"},
		{Code: "0201", Name: "石榴社区", Level: procedure.Community, Parent: "XW-02", Path: "/T/XW/XW-02/0201/"},
		{Code: "LH", Name: "另一区", Level: procedure.District, Parent: "T", Path: "/T/LH/"},
		{Code: "LH-CZ", Name: "另一区财政局", Level: procedure.Department, Parent: "LH", Path: "/T/LH/LH-CZ/"},
		{Code: "U", Name: "外市", Level: procedure.City, Path: "/U/"},
		{Code: "U-CZ", Name: "外市财政局", Level: procedure.Department, Parent: "U", Path: "/U/U-CZ/"},
	} {
		u.District = strings.SplitN(u.Code, "-", 2)[0]
		if u.Level == procedure.Community {
			u.District = "XW"
		}
		require.NoError(t, b.SaveUnit(t.Context(), u))
	}
}

// The numbers of the cases that SaveCases writes.
var (
	CaseOwn   = "XW-ZR-2026-001" // filed by XW-CZ, at the office and at street XW-01
	CaseOther = "XW-ZR-2026-002" // filed by XW-CZ, at street XW-02
	CaseLH    = "LH-ZR-2026-001" // another district
	CaseCity  = "U-ZR-2026-001"  // another city
)

// SaveCases saves the tree of units and the ScopeCases, and returns the two of district XW.
func SaveCases(t *testing.T, b Bundle) (own, other *Script) {
	t.Helper()
	SaveTree(t, b)
	own, other = NewScript(CaseOwn), NewScript(CaseOther)
	own.Task(Office, 5)
	own.Task(StreetA, 2)
	own.Task(Helper, 7)
	own.Add(procedure.CaseCopied, Officer, "", procedure.Copied{Copy: CaseOwn + "/c", To: Bureau, Why: "知悉"})
	other.Task(StreetB, 3)
	clerk := procedure.Actor{User: "lu", Name: "示例-陆", Unit: "LH-CZ", Role: "department.officer"}
	far := NewScriptBy(CaseLH, clerk, "LH")
	far.Task(procedure.Holder{Unit: "LH-CZ", UnitName: "另一区财政局", Role: "admission.office"}, 4)
	clerk.User, clerk.Unit = "wu", "U-CZ"
	for _, s := range []*Script{own, other, far, NewScriptBy(CaseCity, clerk, "U")} {
		AppendAll(t, b, s)
	}

	return own, other
}

// ScopeCases are the numbers of the cases that SaveCases writes.
var ScopeCases = []string{CaseOwn, CaseOther, CaseLH, CaseCity}

// Visible is a scope with those of ScopeCases that it may see.
type Visible struct {
	Scope record.Scope
	Want  []string
}

// Scopes returns the scopes against which every list of cases is tested, by name.
func Scopes() map[string]Visible {
	return map[string]Visible{
		"everything":        {Everything, ScopeCases},
		"nothing":           {record.Scope{}, nil},
		"empty path":        {record.Scope{{Paths: []string{""}}}, nil},
		"empty user":        {record.Scope{{Users: []string{""}}}, nil},
		"empty post":        {record.Scope{{Holders: []procedure.Holder{{}}}}, nil},
		"city":              {record.Scope{{Paths: []string{"/T/"}}}, []string{CaseOwn, CaseOther, CaseLH}},
		"other city":        {record.Scope{{Paths: []string{"/U/"}}}, []string{CaseCity}},
		"district":          {record.Scope{{Paths: []string{"/T/XW/"}}}, []string{CaseOwn, CaseOther}},
		"filing department": {record.Scope{{Paths: []string{"/T/XW/XW-CZ/"}}}, []string{CaseOwn, CaseOther}},
		"own street":        {record.Scope{{Paths: []string{"/T/XW/XW-01/"}}}, []string{CaseOwn}},
		"other street":      {record.Scope{{Paths: []string{"/T/XW/XW-02/"}}}, []string{CaseOther}},
		"community below":   {record.Scope{{Paths: []string{"/T/XW/XW-01/0101/"}}}, nil},
		"two streets": {
			record.Scope{{Paths: []string{"/T/XW/XW-01/", "/T/XW/XW-02/"}}},
			[]string{CaseOwn, CaseOther},
		},
		"post": {
			record.Scope{{Holders: []procedure.Holder{{Unit: "XW-01", Role: "street.office"}}}},
			[]string{CaseOwn},
		},
		"sibling post": {
			record.Scope{{Holders: []procedure.Holder{{Unit: "XW-01", Role: "street.other"}}}},
			nil,
		},
		"same post elsewhere": {
			record.Scope{{Holders: []procedure.Holder{{Unit: "LH-CZ", Role: "admission.office"}}}},
			[]string{CaseLH},
		},
		"copy": {
			record.Scope{{Holders: []procedure.Holder{{Unit: "XW-GV", Role: "district.leader"}}}},
			[]string{CaseOwn},
		},
		"named person": {record.Scope{{Holders: []procedure.Holder{Helper}}}, []string{CaseOwn}},
		"login alone":  {record.Scope{{Users: []string{"zhao", "sun"}}}, nil},
		"initiator": {
			record.Scope{{Holders: []procedure.Holder{{Unit: "XW-CZ", Role: Initiator.Role, User: "sun"}}}},
			[]string{CaseOwn, CaseOther},
		},
		"stranger":             {record.Scope{{Users: []string{"nobody"}}}, nil},
		"wildcard is no path":  {record.Scope{{Paths: []string{"/%/"}}}, nil},
		"underscore is no any": {record.Scope{{Paths: []string{"/_/"}}}, nil},
	}
}
