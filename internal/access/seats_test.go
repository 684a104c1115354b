package access_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestWhoEntersTheBallotsOfACommunity(t *testing.T) {
	t.Parallel()
	var poll procedure.Procedure
	poll.Organisers = []procedure.Role{procedure.StreetOffice, procedure.StreetParty}
	poll.Witnesses = []procedure.Role{procedure.Witness}
	for _, c := range []struct {
		name string
		post record.Post
		want bool
	}{
		{"its witness does", post("willow", procedure.Witness), true},
		{"the next community's witness does not", post("maple", procedure.Witness), false},
		{"its grid worker does not", post("willow", procedure.GridWorker), false},
		{"the office of its street does", post("river", procedure.StreetOffice), true},
		{"the office of another street does not", post("hill", procedure.StreetOffice), false},
		{"another post of its street does not", post("river", procedure.StreetParty), false},
		{"an office of an unknown unit does not", post("nowhere", procedure.StreetOffice), false},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := newOffice()
			seats := o.signIn(t, "li", c.post).Seats("poll")

			_, may := access.FindVoteActor(seats, access.Enterers(poll), "willow", o.units)

			assert.Equal(t, c.want, may)
		})
	}
}

func TestForWhichStreetSomebodyRegistersAContractOfRiver(t *testing.T) {
	t.Parallel()
	river, hill := post("river", procedure.StreetOffice), post("hill", procedure.StreetOffice)
	for _, c := range []struct {
		name  string
		posts []record.Post
		want  string
	}{
		{"the street's head registers none", []record.Post{post("river", procedure.StreetHead)}, ""},
		{"a clerk of one street acts for that street", []record.Post{hill}, "hill"},
		{"a clerk of two streets acts for the contract's", []record.Post{hill, river}, "river"},
		{"the order of his posts does not matter", []record.Post{river, hill}, "river"},
	} {
		t.Run(c.name, func(t *testing.T) {
			actor, may := access.Buyer(newOffice().signIn(t, "li", c.posts...), "river")

			assert.Equal(t, c.want != "", may)
			assert.Equal(t, c.want, actor.Unit)
		})
	}
}

func TestForWhomAnAssistantDrafts(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name         string
		own, another procedure.Role
		want         bool
	}{
		{"he drafts for the director", procedure.Assistant, procedure.CommunityDirector, true},
		{"he does not draft for the witness, who checks the unit", procedure.Assistant, procedure.Witness, false},
		{"he does not draft for the election committee", procedure.Assistant, procedure.ElectionCommittee, false},
		{"he does not draft for the auditor", procedure.Assistant, procedure.Auditor, false},
		{"a grid worker drafts for nobody", procedure.GridWorker, procedure.CommunityDirector, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			drafts := false
			for _, signer := range newOffice().signIn(t, "li", post("willow", c.own)).AsSigners() {
				drafts = drafts || signer.Has(c.another)
			}

			assert.Equal(t, c.want, drafts)
		})
	}
}

func TestWhoOnlyReads(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name   string
		change func(*office)
		want   bool
	}{
		{name: "a reader only reads", change: func(*office) {}, want: true},
		{
			name: "a reader with a second post acts",
			change: func(o *office) {
				o.appoint("li", post("hill", procedure.StreetOffice))
			},
			want: false,
		},
		{name: "a reader who is a deputy acts", change: func(o *office) { o.delegate("wang", "li") }, want: false},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := newOffice()
			c.change(o)

			assert.Equal(t, c.want, o.signIn(t, "li", post("river", procedure.UnitReader)).ReadsOnly())
		})
	}
}
