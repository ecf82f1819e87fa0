apiVersion: v2
name: zookit
description: An ensemble of Zookit servers, for clients of ZooKeeper
type: application
version: 1.4.0
appVersion: "1.4.0"
kubeVersion: ">=1.27.0-0"
