package access_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// These tests follow promise 21: a right ends with the post through which it came.

func TestWhoActsForTheHolderOfATask(t *testing.T) {
	t.Parallel()
	clerk := post("river", procedure.StreetOffice)
	office := procedure.Holder{Unit: "river", Role: procedure.StreetOffice}
	liByName := procedure.Holder{Unit: "river", User: "li"}
	agent := procedure.Holder{Unit: "river", Role: procedure.PurchaseAgent, User: "wang"}
	for _, test := range []struct {
		name   string
		post   record.Post // of li, who also works in the bureau
		holder procedure.Holder
		want   bool
	}{
		{name: "the holder of the post does", post: clerk, holder: office, want: true},
		{name: "he does on his last day", post: until(today, clerk), holder: office, want: true},
		{name: "he does not on the day after", post: until(yesterday, clerk), holder: office, want: false},
		{
			name:   "another post of the unit does not",
			post:   post("river", procedure.StreetHead),
			holder: office,
			want:   false,
		},
		{
			name:   "the same post of another unit does not",
			post:   post("hill", procedure.StreetOffice),
			holder: office,
			want:   false,
		},
		{
			name:   "a person who is named acts in any post of the unit",
			post:   post("river", procedure.StreetHead),
			holder: liByName,
			want:   true,
		},
		{name: "he does not once he has left the unit", post: until(yesterday, clerk), holder: liByName, want: false},
		{
			name:   "he does not in a post that only reads",
			post:   post("river", procedure.UnitReader),
			holder: liByName,
			want:   false,
		},
		{
			name:   "he does not in another post than the one named with him",
			post:   post("river", procedure.StreetHead),
			holder: procedure.Holder{Unit: "river", Role: procedure.StreetOffice, User: "li"},
			want:   false,
		},
		{
			name:   "a colleague of the named person does not",
			post:   clerk,
			holder: procedure.Holder{Unit: "river", Role: procedure.StreetOffice, User: "wang"},
			want:   false,
		},
		{
			name:   "the successor of a merged unit does",
			post:   post("willow", procedure.CommunityDirector),
			holder: procedure.Holder{Unit: "elm", Role: procedure.CommunityDirector},
			want:   true,
		},
		{name: "the street's office acts for its purchase agent", post: clerk, holder: agent, want: true},
		{
			name:   "the street's head does not act for the agent",
			post:   post("river", procedure.StreetHead),
			holder: agent,
			want:   false,
		},
		{
			name:   "another street's office does not act for the agent",
			post:   post("hill", procedure.StreetOffice),
			holder: agent,
			want:   false,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			who := newOffice().signIn(t, "li", post("bureau", procedure.DepartmentClerk), test.post)

			actor, may := who.ActorFor(test.holder, "grant")

			require.Equal(t, test.want, may)
			if may {
				assert.Equal(t, procedure.Actor{
					User: "li",
					Name: "li",
					Unit: test.holder.Unit,
					Role: test.post.Role,
				}, actor)
			}
		})
	}
}

func TestAReaderWhoIsNamedReadsHisCopy(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name string
		to   procedure.Holder
		want bool
	}{
		{name: "he reads a copy to himself", to: procedure.Holder{Unit: "river", User: "li"}, want: true},
		{name: "he does not read a colleague's", to: procedure.Holder{Unit: "river", User: "wang"}, want: false},
		{
			name: "he does not read another post's",
			to:   procedure.Holder{Unit: "river", Role: procedure.StreetOffice},
			want: false,
		},
		{
			name: "he does not read one to a post that he has left",
			to:   procedure.Holder{Unit: "river", Role: procedure.StreetOffice, User: "li"},
			want: false,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			who := newOffice().signIn(t, "li", post("river", procedure.UnitReader))

			_, may := who.ReaderFor(c.to, "grant")

			assert.Equal(t, c.want, may)
		})
	}
}

func TestWhenADeputyActs(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		name   string
		change func(*office)
		want   bool
	}{
		{name: "he acts on the first and last day of the delegation", change: func(*office) {}, want: true},
		{
			name: "he does not before it begins",
			change: func(o *office) {
				o.delegations[0].Begin, o.delegations[0].End = tomorrow, tomorrow
			},
			want: false,
		},
		{
			name: "he does not after it ends",
			change: func(o *office) {
				o.delegations[0].Begin, o.delegations[0].End = yesterday, yesterday
			},
			want: false,
		},
		{
			name:   "he does not once it is revoked",
			change: func(o *office) { o.delegations[0].Revoked = &o.now },
			want:   false,
		},
		{
			name: "he acts in a procedure that it names",
			change: func(o *office) {
				o.delegations[0].Kinds = []procedure.Kind{"grant"}
			},
			want: true,
		},
		{
			name: "he does not in another procedure",
			change: func(o *office) {
				o.delegations[0].Kinds = []procedure.Kind{"purchase"}
			},
			want: false,
		},
		{
			name:   "he does not once the delegator has left the post",
			change: func(o *office) { o.posts[0].To = yesterday },
			want:   false,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			o := newOffice()
			o.appoint("wang", post("river", procedure.StreetHead))
			o.delegate("wang", "li")
			test.change(o)
			who := o.signIn(t, "li", post("river", procedure.StreetOffice))

			actor, may := who.ActorFor(procedure.Holder{Unit: "river", Role: procedure.StreetHead}, "grant")

			require.Equal(t, test.want, may)
			assert.Equal(t, test.want, len(who.Seats("grant")) == 2, "he has the head's seat besides his own")
			if may {
				assert.Equal(t, "li", actor.User)
				assert.Equal(t, "wang", actor.For)
			}
		})
	}
}

func TestADeputyWhoHoldsThePostHimselfActsInHisOwnName(t *testing.T) {
	t.Parallel()
	o := newOffice()
	o.appoint("wang", post("river", procedure.StreetOffice))
	o.delegate("wang", "li")
	who := o.signIn(t, "li", post("river", procedure.StreetOffice))

	actor, may := who.ActorFor(procedure.Holder{Unit: "river", Role: procedure.StreetOffice}, "grant")

	require.True(t, may)
	assert.Empty(t, actor.For)
}

func TestWhetherSomebodyHasKeptHisPostsForAWeek(t *testing.T) {
	t.Parallel()
	clerk, head := post("river", procedure.StreetOffice), post("river", procedure.StreetHead)
	for _, c := range []struct {
		name  string
		posts []record.Post
		want  bool
	}{
		{"nothing has changed", []record.Post{clerk}, true},
		{"he lost another post yesterday", []record.Post{clerk, until(yesterday, head)}, false},
		{"he lost it a month ago", []record.Post{clerk, until("2026-09-15", head)}, true},
		{"he loses it tonight", []record.Post{clerk, until(today, head)}, true},
		{"he was appointed to it again", []record.Post{until(yesterday, head), since(today, head)}, true},
		{"he works in another unit", []record.Post{post("hill", procedure.StreetOffice)}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := newOffice()
			who := o.signIn(t, "li", c.posts...)

			assert.Equal(t, c.want, who.Tenure().KeptAllPostsSince("river", o.now.Add(-7*oneDay)))
		})
	}
}

func TestAnAccountWithoutRightsHasNoPrincipal(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name   string
		change func(*office)
	}{
		{"the account is disabled", func(o *office) { o.disabled = []string{"li"} }},
		{"its only post has ended", func(o *office) { o.posts[0].To = yesterday }},
	} {
		for after, wait := range map[string]func(*office){
			"the cache has expired": func(o *office) { o.now = o.now.Add(access.CacheAge) },
			"the cache is dropped":  func(o *office) { o.InvalidateCache() },
			"the clock is set back": func(o *office) { o.now = o.now.Add(-access.CacheAge) },
		} {
			t.Run(c.name+" and "+after, func(t *testing.T) {
				o := newOffice()
				o.signIn(t, "li", post("river", procedure.StreetOffice))
				c.change(o)
				wait(o)

				who, err := o.Principal(t.Context(), "li", access.AnyPost)

				require.NoError(t, err)
				assert.Nil(t, who)
			})
		}
	}
}
