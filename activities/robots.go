package activities

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"gongzhi/internal/notify"
	"gongzhi/internal/platform/retry"
)

// Robots stores the rate limit and the last error of each chat robot (机器人).
type Robots interface {
	ReserveRobot(
		ctx context.Context, address string, wanted, perMinute int, now time.Time,
	) (granted int, free time.Time, err error)
	NoteRobot(ctx context.Context, address, refusal string, now time.Time) error
}

// SendToRobot sends parcels to one chat robot within its rate limit, and returns an error or nil for each; the excess
// gets a retry.Postponed. It stores the robot's last refusal for its owner to see, or clears it after a success.
func SendToRobot(
	ctx context.Context, robots Robots, sender notify.Sender, parcels []notify.Parcel, now func() time.Time,
) []error {
	choice := parcels[0].Choice
	limit := rateLimit{title: "机器人", address: choice.URL, perMinute: choice.Form.PerMinute()}
	errs := limit.send(ctx, robots, sender, parcels, now())

	if refusal, known := lastRobotResponse(errs); known && choice.URL != "" {
		_ = robots.NoteRobot(context.WithoutCancel(ctx), choice.URL, refusal, now()) // the next message says it again
	}
	return errs
}

// rateLimit is a destination's rate limit per minute, shared by all processes; 0: unlimited.
type rateLimit struct {
	title, address string
	perMinute      int
}

// send sends as many parcels as the limit allows and returns a result for each parcel: a retry.Postponed for
// those over the limit.
func (p rateLimit) send(
	ctx context.Context, robots Robots, sender notify.Sender, parcels []notify.Parcel, now time.Time,
) []error {
	if p.perMinute == 0 || p.address == "" {
		return sender.Send(ctx, parcels)
	}

	granted, free, err := robots.ReserveRobot(ctx, p.address, len(parcels), p.perMinute, now)
	if err != nil {
		return slices.Repeat([]error{errors.New("数据库未响应，消息未发送")}, len(parcels))
	}
	var errs []error
	if granted > 0 {
		errs = sender.Send(ctx, parcels[:granted])
	}

	for i := range parcels[granted:] {
		errs = append(errs, &retry.Postponed{
			Reason: fmt.Sprintf("%s每分钟最多接收 %d 条，将依次发送", p.title, p.perMinute),
			Until:  free.Add(time.Duration(i/p.perMinute) * time.Minute),
		})
	}

	return errs
}

// lastRobotResponse returns a chat robot's last final response among the results of sending: why it refused the
// message, or "" if it accepted it. known is false if every result is a temporary error.
func lastRobotResponse(errs []error) (refusal string, known bool) {
	for _, err := range errs {
		if err == nil {
			refusal, known = "", true
		} else if permanent, ok := errors.AsType[*retry.PermanentError](err); ok {
			refusal, known = permanent.Reason, true
		}
	}
	return refusal, known
}

// isRateLimited reports whether err postpones a delivery until a stated time, as a rate limit does.
func isRateLimited(err error) bool {
	postponed, ok := errors.AsType[*retry.Postponed](err)
	return ok && !postponed.Until.IsZero()
}
