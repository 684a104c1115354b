package notifyapi

import (
	"context"
	"maps"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// RouteView is the channels of one kind of message.
type RouteView struct {
	Kind  notify.Kind `json:"kind"`
	Title string      `json:"title"`
	notify.Route
	Default notify.Route `json:"default"`
}

// ChannelPlan is the channels that an area uses for each kind of message.
type ChannelPlan struct {
	Available []ChannelView `json:"available"`
	Routes    []RouteView   `json:"routes"`
	rest.Revised
}

// RouteInput sets the channels of one kind of message.
type RouteInput struct {
	Kind notify.Kind `json:"kind"`
	notify.Route
}

// ChannelPlanInput changes some routes. The others stay.
type ChannelPlanInput struct {
	Routes []RouteInput `json:"routes" maxItems:"100"`
	rest.Revised
}

// callerChannelPlan returns which channels the caller's area uses for each kind of message.
func (s *Service) callerChannelPlan(ctx context.Context) (notify.Plan, error) {
	plans, err := s.Notifying.Messages.NotifyPlans(ctx)
	return plans.At(access.From(ctx).Area), err
}

// routeViews lists every kind of message with its channels under p and its default channels.
func routeViews(p notify.Plan) []RouteView {
	return slicex.Map(notify.Kinds(), func(k notify.Kind) RouteView {
		return RouteView{Kind: k, Title: k.Title(), Route: p.Route(k), Default: notify.DefaultRoute(k)}
	})
}

// getChannelPlan returns the channels that the caller's area uses for each kind of message.
func (s *Service) getChannelPlan(ctx context.Context, _ *rest.None) (*rest.Reply[ChannelPlan], error) {
	plan, err := s.callerChannelPlan(ctx)
	return rest.Answer(ChannelPlan{
		Available: s.channelViews(),
		Routes:    routeViews(plan),
		Revised:   revisionOfPlan(plan, nil),
	}), err
}

// saveChannelPlan sets the channels of some kinds of message in the caller's area.
func (s *Service) saveChannelPlan(
	ctx context.Context, in *rest.Body[ChannelPlanInput],
) (*rest.Reply[ChannelPlan], error) {
	routes := notify.Plan{}
	for _, r := range in.Body.Routes {
		if _, twice := routes[r.Kind]; twice || !slices.Contains(notify.Kinds(), r.Kind) {
			return nil, procedure.Invalidf("notify.route", "「%s」重复填写，或不支持单独设置渠道。", r.Kind.Title())
		}
		routes[r.Kind] = r.Route
	}

	plan, err := s.callerChannelPlan(ctx)
	if err != nil {
		return nil, err
	}
	if err := in.Body.Check(revisionOfPlan(plan, nil), revisionOfPlan(plan, routes)); err != nil {
		return nil, err
	}

	if err := s.Notifying.Messages.SaveNotifyPlan(ctx, access.From(ctx).Area, routes); err != nil {
		return nil, err
	}
	return s.getChannelPlan(ctx, nil)
}

// revisionOfPlan returns the revision of a plan in which the routes of changed replace its own.
func revisionOfPlan(plan, changed notify.Plan) rest.Revised {
	routes := notify.Plan{}
	for _, k := range notify.Kinds() {
		routes[k] = plan.Route(k)
	}
	maps.Copy(routes, changed)
	return rest.RevisionOf(routes)
}
