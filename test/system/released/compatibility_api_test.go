package released

import (
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/filetest"
)

// api is what the API offers, as far as a client depends on it: what belongs to each operation («GET /api/v1/cases»)
// and to each object that goes to and fro, by name. It is written as text, one block each:
//
//	GET /api/v1/cases
//		query.limit? integer:int64
//		200:application/json Page
//
//	Page
//		items []Case
//		state string draft|running
type api map[string][]member

// member is a parameter, a body, an answer or a field.
type member struct {
	name     string
	optional bool
	kind     string // string, []Case, {}string …
	values   string // draft|running; empty: any
}

func (m member) String() string {
	mark := ""
	if m.optional {
		mark = "?"
	}
	return strings.TrimSpace(m.name + mark + " " + m.kind + " " + m.values)
}

func (a api) String() string {
	var b strings.Builder
	for _, name := range slices.Sorted(maps.Keys(a)) {
		b.WriteString(name + "\n")
		for _, m := range a[name] {
			b.WriteString("\t" + m.String() + "\n")
		}
	}
	return b.String()
}

func readAPI(t *testing.T, file string) api {
	t.Helper()
	text := filetest.Read(t, file)
	all, block := api{}, ""
	for line := range strings.Lines(string(text)) {
		line = strings.TrimRight(line, "\r\n")
		if !strings.HasPrefix(line, "\t") {
			block = line
			all[block] = nil
			continue
		}
		name, rest, _ := strings.Cut(line[1:], " ")
		kind, values, _ := strings.Cut(rest, " ")
		name, optional := strings.CutSuffix(name, "?")
		all[block] = append(all[block], member{name, optional, kind, values})
	}

	return all
}

// schema is a type in an OpenAPI document.
type schema struct {
	Ref        string `json:"$ref"`
	Type       any    // a word or several
	Format     string
	Enum       []any
	Items      *schema
	Properties map[string]schema
	Required   []string
	Others     json.RawMessage `json:"additionalProperties"` // false, or a schema
}

type content map[string]struct{ Schema schema }

// apiOf reads the OpenAPI document of a checkout.
func apiOf(t *testing.T, checkout string) api {
	t.Helper()
	raw := filetest.Read(t, filepath.Join(checkout, "web", "src", "api", "openapi.json"))
	var document struct {
		Paths map[string]map[string]struct {
			Parameters []struct {
				Name, In string
				Required bool
				Schema   schema
			}
			RequestBody struct {
				Required bool
				Content  content
			}
			Responses map[string]struct{ Content content }
		}
		Components struct{ Schemas map[string]schema }
	}
	require.NoError(t, json.Unmarshal(raw, &document))

	all := api{}
	for path, operations := range document.Paths {
		for method, o := range operations {
			members := []member{}
			for _, p := range o.Parameters {
				members = append(members, p.Schema.member(p.In+"."+p.Name, !p.Required))
			}
			for kind, c := range o.RequestBody.Content {
				members = append(members, c.Schema.member("body:"+kind, !o.RequestBody.Required))
			}
			for status, r := range o.Responses {
				for kind, c := range r.Content {
					members = append(members, c.Schema.member(status+":"+kind, false))
				}
			}
			all[strings.ToUpper(method)+" "+path] = sorted(members)
		}
	}

	for name, s := range document.Components.Schemas {
		members := []member{}
		for field, of := range s.Properties {
			members = append(members, of.member(field, !slices.Contains(s.Required, field)))
		}
		all[name] = sorted(members)
	}

	require.NotEmpty(t, all)
	return all
}

func sorted(all []member) []member {
	slices.SortFunc(all, func(a, b member) int { return strings.Compare(a.name, b.name) })
	return all
}

func (s schema) member(name string, optional bool) member {
	var values []string
	for _, v := range s.Enum {
		values = append(values, fmt.Sprint(v))
	}
	return member{name, optional, s.kind(), strings.Join(values, "|")}
}

func (s schema) kind() string {
	var others schema
	switch {
	case s.Ref != "":
		return s.Ref[strings.LastIndexByte(s.Ref, '/')+1:]
	case s.Items != nil:
		return "[]" + s.Items.kind()
	case len(s.Others) > 0 && json.Unmarshal(s.Others, &others) == nil:
		return "{}" + others.kind()
	case s.Type == nil:
		return "any"
	}

	kind := strings.Trim(strings.ReplaceAll(fmt.Sprint(s.Type), " ", "|"), "[]") // one word, or a list of them
	if s.Format != "" {
		kind += ":" + s.Format
	}
	return kind
}

// place is something at its place in an operation: «GET /api/v1/cases 200:application/json.items[].title».
type place struct {
	member
	within string // the place around it
	sent   bool   // by the client
}

// places looks into every object, so that it does not matter what the objects are called.
func (a api) places() map[string]place {
	all := map[string]place{}
	var add func(m member, at, within string, sent bool, above []string)
	add = func(m member, at, within string, sent bool, above []string) {
		i := strings.LastIndexAny(m.kind, "]}") + 1 // lists of …
		marks, name := m.kind[:i], m.kind[i:]
		members, object := a[name]
		if object {
			m.kind = marks + "object"
		}
		all[at] = place{m, within, sent}
		if slices.Contains(above, name) { // it contains itself
			return
		}
		for _, inner := range members {
			add(inner, at+marks+"."+inner.name, at, sent, append(slices.Clone(above), name))
		}
	}

	for operation, members := range a {
		if !strings.Contains(operation, " ") {
			continue
		}
		all[operation] = place{}
		for _, m := range members {
			answer := strings.Contains(m.name, ":") && !strings.HasPrefix(m.name, "body:")
			add(m, operation+" "+m.name, operation, !answer, nil)
		}
	}

	return all
}

// broken says what a client of an API can no longer rely on.
func broken(offered, today api) []string {
	before, now := offered.places(), today.places()
	var out []string
	for _, at := range slices.Sorted(maps.Keys(before)) {
		was := before[at]
		is, there := now[at]
		_, around := now[was.within]
		switch {
		case !there && (around || was.within == ""): // of a thing that is gone not every part is named
			out = append(out, at+" is gone")
		case !there:
		case was.kind != is.kind:
			out = append(out, fmt.Sprintf("%s was %s and is %s", at, was.kind, is.kind))
		case was.sent && was.optional && !is.optional:
			out = append(out, at+" has become required")
		case !was.sent && !was.optional && is.optional:
			out = append(out, at+" is not always there any more")
		case is.values != "" && was.values == "" && was.sent:
			out = append(out, at+" may only be "+is.values+" now")
		case is.values != "" && was.values != "":
			for v := range strings.SplitSeq(was.values, "|") {
				if !slices.Contains(strings.Split(is.values, "|"), v) {
					out = append(out, at+" is no longer "+v)
				}
			}
		}
	}

	for _, at := range slices.Sorted(maps.Keys(now)) {
		is := now[at]
		_, known := before[at]
		if _, around := before[is.within]; around && !known && is.sent && !is.optional {
			out = append(out, at+" is new and required")
		}
	}

	return out
}
