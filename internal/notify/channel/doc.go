// Package channel implements the external notification channels: email, webhooks and SMS.
package channel
