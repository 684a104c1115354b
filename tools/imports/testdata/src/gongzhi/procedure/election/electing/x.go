package electing
